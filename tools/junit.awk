# Reads JUnit XML from GoogleTest or Bazel, and prints a line for each test case: passed, failed,
# skipped or inapplicable, its name, and the reason for the last two, separated by tabs.
# -v label=LABEL names the target. -v status=STATUS is Bazel's verdict: a test may fail although
# none of its cases does. -v output=FILE is the test's log: a test without cases of its own, such as
# a script, prints a line that begins with SKIPPED for each part that it leaves out.

BEGIN {
  while ((getline line <output) > 0) {
    if (!sub(/^SKIPPED:? /, "", line)) continue
    print "skipped\t" label "\t" line
    has_skipped_part = 1
  }
  RS = "<"
}

# Leaves out the test's own output, which may look like XML.
index($0, "![CDATA[") == 1 { quoted = 1 }
quoted { if (index($0, "]]>")) quoted = 0; next }

# The suite of a check's target names its library, and has a case for each clause. What the check
# could not run at all is in another suite.
/^testsuite / { has_clauses = 0 }
/^property name="library"/ { has_clauses = 1 }

/^testcase / {
  flush()
  name = attribute("classname")
  # If the test wrote no XML, Bazel writes a file without a class name.
  outcome = name == "" && has_skipped_part ? "" : "passed"
  name = name == "" ? label : label " " name "." attribute("name")
  if (attribute("result") == "suppressed") {
    outcome = "skipped"
    message = "disabled in the source"
  }
}
/^failure[ >\/]/ { outcome = "failed" }
/^error[ >\/]/ {
  outcome = "failed"
  message = attribute("message")
}
# The clause of a known departure also has a case of its own.
/^skipped type="known departure"/ {
  outcome = ""
  next
}
/^skipped[ >\/]/ {
  message = attribute("message")
  # A clause whose cases have decided nothing, or could not start, does apply.
  applies = !has_clauses || message ~ /(^|; )inconclusive: |cannot be prepared/
  outcome = applies ? "skipped" : "inapplicable"
  # GoogleTest puts file and line into the first line.
  sub(/^[^ ]*:[0-9]+\n/, "", message)
  gsub(/[\n\t]+/, " ", message)
}
END {
  flush()
  if (status != "PASSED" && !count["failed"])
    print "failed\t" label "\t" status " outside its test cases"
}

function flush() {
  if (outcome != "") print outcome "\t" name "\t" message
  count[outcome]++
  outcome = message = ""
}

# An attribute of this record. A quotation mark inside a value is &quot;.
function attribute(key,    start, value) {
  start = index($0, " " key "=\"")
  if (!start) return ""
  value = substr($0, start + length(key) + 3)
  value = substr(value, 1, index(value, "\"") - 1)
  gsub(/&#x0A;/, "\n", value)
  gsub(/&#x09;/, "\t", value)
  gsub(/&lt;/, "<", value)
  gsub(/&gt;/, ">", value)
  gsub(/&quot;/, "\"", value)
  gsub(/&apos;/, "'", value)
  gsub(/&amp;/, "\\&", value)
  return value
}
