import assert from 'node:assert/strict';
import {test} from 'node:test';

import {forReader, withPlan} from './commands.mjs';

test('the command is the reader\'s own, unless its path is relative', () => {
  assert.equal(forReader('/home/ann/bin/cmapsim check'), 'cmapsim check');
  assert.equal(forReader("'/home/ann'\\''s tools/cmapsim' check"), 'cmapsim check');
  assert.equal(forReader('bazel-bin/tools/cmapsim check'), 'bazel-bin/tools/cmapsim check');
});

test('a plan stands in its command, without its comments', () => {
  assert.equal(withPlan("cmapsim replay --library=/a.so '/my findings/a.yaml'", '# a\ncmapsim: 1\n'),
    "cmapsim replay --library=/a.so - <<'END'\ncmapsim: 1\nEND");
  assert.equal(withPlan('cmapsim run --plan=plan.yaml -- /bin/a -f', 'cmapsim: 1\n'),
    "cmapsim run --plan=/dev/fd/3 -- /bin/a -f 3<<'END'\ncmapsim: 1\nEND");
});
