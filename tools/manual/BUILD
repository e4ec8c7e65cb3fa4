# This directory has the programs that write the generated pages of the manual, and its tests. Their
# targets are in //docs.

exports_files(
    glob(
        ["*"],
        exclude = ["BUILD"],
    ),
    visibility = ["//docs:__pkg__"],
)
