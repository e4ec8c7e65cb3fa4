"""Gets Debian's source package of corosync, builds it once, and makes changed daemons from it.

    workshop = Workshop(directory)
    workshop.prepare()
    options = workshop.make(daemon)       # for cmapsim
    tree = workshop.make_tree(name, {'lib/cmap.c': text})

It needs no root, and writes only into the directory. It runs one compiler at a time.
"""

import argparse
import hashlib
import json
import pathlib
import platform
import re
import shutil
import subprocess
import sys

from samples import Mutant
from table import Daemon, Problem

ROOT = pathlib.Path(__file__).absolute().parents[3]
PACKAGES = ['dpkg-dev', 'gcc', 'libknet-dev', 'libqb-dev', 'make', 'pkg-config', 'zlib1g-dev']
# The daemon has these only with options of configure.
OPTIONAL = {'mon.c', 'wd.c'}
# With their further sources. They use the machine's other libraries of corosync.
TOOLS: dict[str, list[str]] = {
    'corosync-cmapctl': [], 'corosync-notifyd': [], 'corosync-quorumtool': ['tools/util.c'],
}
OTHER_LIBRARIES = ['-l:libcfg.so.7', '-l:libquorum.so.5', '-l:libvotequorum.so.8']
# By source package: the directory of the library, its target for make, and options of configure.
LIBRARIES = {
    'libqb': ('lib', 'libqb.la', ['--disable-tests', '--localstatedir=/var']),
    'kronosnet': ('libknet', 'libknet.la',
                  ['--disable-man', '--disable-libnozzle', '--disable-libknet-sctp',
                   '--disable-compress-all', '--disable-crypto-all', '--disable-functional-tests']),
}


def run(directory: pathlib.Path, *command: str | pathlib.Path) -> str:
    """What the command prints."""
    done = subprocess.run(command, cwd=directory, check=False, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, errors='replace')
    if done.returncode != 0:
        said = '\n'.join((done.stdout + done.stderr).splitlines()[-20:])
        raise Problem(f'{command[0]} has failed in {directory}:\n{said}')
    return done.stdout


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument('--work', type=pathlib.Path, metavar='DIR',
                        default=ROOT / 'cmapsim-findings/daemons',
                        help='where to build, or to go on (default: cmapsim-findings/daemons)')
    parser.add_argument('--cmapsim', type=pathlib.Path, metavar='PATH',
                        default=ROOT / 'bazel-bin/tools/cmapsim',
                        help='default: bazel-bin/tools/cmapsim')


def demand_cmapsim(path: pathlib.Path) -> None:
    if not path.is_file():
        raise Problem(f'{path} is missing; run: bazel build //tools:cmapsim')


def demand_packages() -> None:
    if not shutil.which('dpkg-query'):
        raise Problem('this is not a Debian system')
    states = subprocess.run(
        ['dpkg-query', '--show', '--showformat=${db:Status-Status} ${Package}\n', *PACKAGES],
        check=False, capture_output=True, text=True).stdout.splitlines()
    missing = [package for package in PACKAGES if f'installed {package}' not in states]
    if missing:
        raise Problem(f'packages are missing ({" ".join(missing)}); run: tools/setup machines')


def source_entries(directory: pathlib.Path) -> str:
    """A deb-src line for each source of apt that has the main part of this machine's release."""
    release = platform.freedesktop_os_release().get('VERSION_CODENAME')
    targets = run(directory, 'apt-get', 'indextargets', '--no-release-info', '--format',
                  '$(REPO_URI) $(RELEASE)', 'Identifier: Packages', 'Component: main')
    entries = [f'deb-src {target} main\n' for target in dict.fromkeys(targets.splitlines())
               if target.split()[-1].partition('-')[0] == release]
    if not entries:
        raise Problem(f'apt has no source of the release {release}')
    return ''.join(entries)


class Workshop:
    """A work directory: `source`, the `objects` of the genuine daemon, and `built/NAME`."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory.absolute()
        self.source = self.directory / 'source'
        self.objects = self.directory / 'objects'

    def prepare(self) -> None:
        """Does what an earlier call has not done. A directory gets its name when it is complete."""
        self.get_source()
        if not self.objects.exists():
            print('building the genuine daemon', file=sys.stderr)
            self._build()

    def get_source(self) -> pathlib.Path:
        demand_packages()
        if not self.source.exists():
            print(f'getting the source package into {self.directory}', file=sys.stderr)
            for old in (self.objects, self.directory / 'built'):
                shutil.rmtree(old, ignore_errors=True)
            self._fetch('corosync', self.source)
        return self.source

    def make(self, daemon: Daemon | Mutant) -> list[str]:
        """The options that name the build. It is made unless it has this change already."""
        if daemon.package == 'corosync':
            return [f'--corosync={self._make_daemon(daemon)}']
        return [f'--corosync-library-dir={self._make_library(daemon)}']

    def make_tree(self, name: str, texts: dict[str, str]) -> pathlib.Path:
        """The daemon, libcmap and TOOLS, with these texts in place of the source's files."""
        tree = self._empty(f'trees/{name}')
        for part in ('exec', 'lib', 'tools', 'include/corosync'):
            (tree / part).mkdir(parents=True)
        for file, text in texts.items():
            (tree / file).write_text(text)
        headers = [text for file, text in texts.items() if file.endswith('.h')]

        def compiled(file: str) -> pathlib.Path:
            path = (tree if file in texts else self.source) / file
            key = hashlib.sha256(repr([file, path.read_text(), headers]).encode()).hexdigest()
            directory = self.objects / key
            if not directory.exists():
                partial = self._empty('objects/partial')
                self._compile(path, partial, '-fPIC' if file.startswith('lib/') else '-fPIE',
                              f'-I{tree}/include', f'-iquote{(self.source / file).parent}')
                partial.rename(directory)
            return directory / f'{path.stem}.o'

        for path in self.source.glob('exec/*.c'):
            if path.name not in OPTIONAL and (headers or f'exec/{path.name}' in texts):
                shutil.copy(compiled(f'exec/{path.name}'), tree / 'exec')
        self._link(tree / 'exec')
        common = ['-pthread', '-l:libcorosync_common.so.4', '-lqb']
        run(tree, 'gcc', '-shared', '-o', 'lib/libcmap.so.4', '-Wl,-soname,libcmap.so.4',
            f'-Wl,--version-script={self.source}/lib/libcmap.versions', compiled('lib/cmap.c'),
            *common)
        for tool, more in TOOLS.items():
            run(tree, 'gcc', '-o', f'tools/{tool}', *map(compiled, [f'tools/{tool}.c', *more]),
                f'-Wl,--as-needed,-rpath,{tree}/lib', 'lib/libcmap.so.4', *OTHER_LIBRARIES, *common)
        return tree

    def compiler_options(self) -> list[str]:
        includes = [f'-I{self.source / part}' for part in ('exec', 'include', 'include/corosync')]
        return ['-w', '-pthread', '-DHAVE_CONFIG_H', '-DLOGCONFIG_USE_ICMAP=1', *includes,
                *self._flags('--cflags')]

    def compiles(self, mutant: Mutant) -> bool:
        return subprocess.run(['gcc', '-fsyntax-only', *self.compiler_options(), '-xc', '-'],
                              input=self._changed(mutant, self.source / 'exec'), text=True,
                              check=False, capture_output=True).returncode == 0

    def reached_lines(self, cmapsim: pathlib.Path, files: list[str]) -> dict[str, set[int]]:
        """Those of these files of the daemon that a default `check --cluster` executes."""
        directory = self._empty('coverage')
        for file in files:
            self._compile(self.source / 'exec' / file, directory, '-O0', '--coverage')
        self._link(directory, '--coverage')
        # Its findings do not matter here.
        subprocess.run([cmapsim, 'check', '--cluster', '--corosync=./corosync', '--shrink-runs=0'],
                       cwd=directory, check=False, capture_output=True)
        reached = {}
        for file in files:
            report = json.loads(run(directory, 'gcov', '--json-format', '--stdout', file))
            reached[file] = {line['line_number'] for part in report['files'] if part['file'] == file
                             for line in part['lines'] if line['count'] > 0}
            if not reached[file]:
                raise Problem(f'the check has reached no line of {file}')
        return reached

    @staticmethod
    def _changed(daemon: Daemon | Mutant, directory: pathlib.Path) -> str:
        try:
            return daemon.apply((directory / daemon.file).read_text())
        except (OSError, Problem) as error:
            raise Problem(f'{daemon.name}: {daemon.file}: {error}') from error

    def _make_library(self, daemon: Daemon | Mutant) -> pathlib.Path:
        directory, target, options = LIBRARIES[daemon.package]
        source = self.directory / daemon.package
        if not source.exists():
            self._fetch(daemon.package, source)
        text = self._changed(daemon, source / directory)
        tree = self.directory / 'built' / daemon.name / 'tree'
        file = tree / directory / daemon.file
        if not (file.with_name(target).exists() and file.read_text() == text):
            self._empty(f'built/{daemon.name}')
            shutil.copytree(source, tree, symlinks=True)
            file.write_text(text)
            # libknet is built without modules for encryption and compression. It loads the
            # machine's from its libdir, if it believes that they were built.
            libdir = run(tree, 'pkg-config', '--variable=libdir', 'libknet').strip()
            run(tree, './configure', '--prefix=/usr', f'--libdir={libdir}', '--disable-static',
                '--disable-dependency-tracking', 'CFLAGS=-O1 -w', *options)
            for config in tree.glob('config.h'):
                config.write_text(re.sub(r'(#define WITH_(CRYPTO|COMPRESS)_\w+) 0', r'\1 1',
                                         config.read_text()))
            run(file.parent, 'make', target)
        return file.with_name('.libs')

    def _make_daemon(self, daemon: Daemon | Mutant) -> pathlib.Path:
        text = self._changed(daemon, self.source / 'exec')
        name = f'built/{daemon.name}'
        directory = self.directory / name
        file, program = directory / daemon.file, directory / 'corosync'
        if program.exists() and file.exists() and file.read_text() == text:
            return program
        self._empty(name)
        file.write_text(text)
        self._compile(file, directory)
        return self._link(directory)

    def _link(self, directory: pathlib.Path, *options: str) -> pathlib.Path:
        """With the objects of the directory in place of the genuine ones."""
        objects = [directory / one.name if (directory / one.name).exists() else one
                   for one in sorted(self.objects.glob('*.o'))]
        run(directory, 'gcc', '-pthread', *options, '-o', 'linked', *objects, *self._flags('--libs'))
        return (directory / 'linked').rename(directory / 'corosync')

    def _empty(self, name: str) -> pathlib.Path:
        directory = self.directory / name
        shutil.rmtree(directory, ignore_errors=True)
        directory.mkdir(parents=True)
        return directory

    def _fetch(self, package: str, to: pathlib.Path) -> None:
        apt = self._empty('apt')
        for directory in ('lists/partial', 'cache', 'parts'):
            (apt / directory).mkdir(parents=True)
        (apt / 'sources.list').write_text(source_entries(apt))
        # The machine's hooks of an update would work on the machine's own cache.
        (apt / 'apt.conf').write_text(f'''\
Dir::Etc::SourceList "{apt}/sources.list";
Dir::Etc::SourceParts "{apt}/parts";
Dir::State::Lists "{apt}/lists";
Dir::Cache "{apt}/cache";
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
''')
        run(apt, 'apt-get', '--config-file=apt.conf', '--error-on=any', 'update')
        # All but upstream's signature, which some caches of packages lack. apt compares each file
        # with the signed index; dpkg-source would do so again, and miss the signature. The
        # libraries are built as their maintainers build them, without Debian's patches.
        is_patched = package not in LIBRARIES
        for part in ('--dsc-only', '--tar-only', '--diff-only') if is_patched else ('--tar-only',):
            run(apt, 'apt-get', '--config-file=apt.conf', 'source', part, package)
        if is_patched:
            run(apt, 'dpkg-source', '--no-check', '--no-copy', '--extract', *apt.glob('*.dsc'),
                'tree')
        else:
            run(self._empty('apt/tree'), 'tar', '--extract', '--strip-components=1',
                '--no-same-owner', '--file', *apt.glob('*.orig.tar.?z'))
        (apt / 'tree').rename(to)
        shutil.rmtree(apt)

    def _build(self) -> None:
        # Without make, which would call the autotools for the files that Debian has patched.
        run(self.source, './configure', '--prefix=/usr', '--sysconfdir=/etc',
            '--localstatedir=/var', '--with-logdir=/var/log/corosync',
            '--disable-dependency-tracking')
        directory = self._empty('objects.partial')
        for file in [*self.source.glob('exec/*.c'), *self.source.glob('common_lib/*.c')]:
            if file.name not in OPTIONAL:
                self._compile(file, directory)
        directory.rename(self.objects)

    def _compile(self, file: pathlib.Path, directory: pathlib.Path, *options: str) -> None:
        # By its bare name: corosync finds the subsystem of a log line by __FILE__.
        run(file.parent, 'gcc', '-O1', *options, *self.compiler_options(), '-c', file.name,
            '-o', directory / f'{file.stem}.o')

    def _flags(self, kind: str) -> list[str]:
        return run(self.directory, 'pkg-config', kind, 'libqb', 'libknet').split()
