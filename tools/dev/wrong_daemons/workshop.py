"""Gets Debian's source package of corosync, builds it once, and makes changed daemons from it.

    workshop = Workshop(directory)
    workshop.prepare()
    program = workshop.make(daemon)

It needs no root, and writes only into the directory. It runs one compiler at a time.
"""

import pathlib
import platform
import shutil
import subprocess
import sys

from table import Daemon, Trouble, changed

PACKAGES = ['dpkg-dev', 'gcc', 'libknet-dev', 'libqb-dev', 'make', 'pkg-config', 'zlib1g-dev']
# The daemon has these only with options of configure.
OPTIONAL = {'mon.c', 'wd.c'}


def run(directory: pathlib.Path, *command: str | pathlib.Path) -> str:
    """What the command prints."""
    done = subprocess.run(command, cwd=directory, check=False, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, errors='replace')
    if done.returncode != 0:
        said = '\n'.join((done.stdout + done.stderr).splitlines()[-20:])
        raise Trouble(f'{command[0]} has failed in {directory}:\n{said}')
    return done.stdout


def demand_packages() -> None:
    if not shutil.which('dpkg-query'):
        raise Trouble('this is not a Debian system')
    states = subprocess.run(
        ['dpkg-query', '--show', '--showformat=${db:Status-Status} ${Package}\n', *PACKAGES],
        check=False, capture_output=True, text=True).stdout.splitlines()
    missing = [package for package in PACKAGES if f'installed {package}' not in states]
    if missing:
        raise Trouble(f'packages are missing ({" ".join(missing)}); run: tools/setup machines')


def source_entries(directory: pathlib.Path) -> str:
    """A deb-src line for each source of apt that has the main part of this machine's release."""
    release = platform.freedesktop_os_release().get('VERSION_CODENAME')
    targets = run(directory, 'apt-get', 'indextargets', '--no-release-info', '--format',
                  '$(REPO_URI) $(RELEASE)', 'Identifier: Packages', 'Component: main')
    entries = [f'deb-src {target} main\n' for target in dict.fromkeys(targets.splitlines())
               if target.split()[-1].partition('-')[0] == release]
    if not entries:
        raise Trouble(f'apt has no source of the release {release}')
    return ''.join(entries)


class Workshop:
    """A work directory: `source`, the `objects` of the genuine daemon, and `built/NAME`."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory.absolute()
        self.source = self.directory / 'source'
        self.objects = self.directory / 'objects'

    def prepare(self) -> None:
        """Does what an earlier call has not done. A folder gets its name when it is complete."""
        demand_packages()
        if not self.source.exists():
            print(f'getting the source package into {self.directory}', file=sys.stderr)
            for old in (self.objects, self.directory / 'built'):
                shutil.rmtree(old, ignore_errors=True)
            self._fetch()
        if not self.objects.exists():
            print('building the genuine daemon', file=sys.stderr)
            self._build()

    def make(self, daemon: Daemon) -> pathlib.Path:
        """The path of the daemon's program, which is built unless it has this change already."""
        genuine = self.source / 'exec' / daemon.file
        try:
            text = changed(genuine.read_text(), daemon.function, daemon.find, daemon.replace)
        except (OSError, Trouble) as error:
            raise Trouble(f'{daemon.name}: {daemon.file}: {error}') from error
        name = f'built/{daemon.name}'
        folder = self.directory / name
        file, program = folder / daemon.file, folder / 'corosync'
        if program.exists() and file.exists() and file.read_text() == text:
            return program
        self._empty(name)
        file.write_text(text)
        own = self._compile(file, folder)
        objects = [own if other.name == own.name else other
                   for other in sorted(self.objects.glob('*.o'))]
        run(folder, 'gcc', '-pthread', '-o', 'linked', *objects, *self._flags('--libs'))
        return (folder / 'linked').rename(program)

    def _empty(self, name: str) -> pathlib.Path:
        folder = self.directory / name
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        return folder

    def _fetch(self) -> None:
        apt = self._empty('apt')
        for folder in ('lists/partial', 'cache', 'parts'):
            (apt / folder).mkdir(parents=True)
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
        # with the signed index; dpkg-source would do so again, and miss the signature.
        for part in ('--dsc-only', '--tar-only', '--diff-only'):
            run(apt, 'apt-get', '--config-file=apt.conf', 'source', part, 'corosync')
        run(apt, 'dpkg-source', '--no-check', '--no-copy', '--extract', *apt.glob('*.dsc'), 'tree')
        (apt / 'tree').rename(self.source)
        shutil.rmtree(apt)

    def _build(self) -> None:
        # Without make, which would call the autotools for the files that Debian has patched.
        run(self.source, './configure', '--prefix=/usr', '--sysconfdir=/etc',
            '--localstatedir=/var', '--with-logdir=/var/log/corosync',
            '--disable-dependency-tracking')
        folder = self._empty('objects.partial')
        for file in [*self.source.glob('exec/*.c'), *self.source.glob('common_lib/*.c')]:
            if file.name not in OPTIONAL:
                self._compile(file, folder)
        folder.rename(self.objects)

    def _compile(self, file: pathlib.Path, folder: pathlib.Path) -> pathlib.Path:
        # By its bare name: corosync finds the subsystem of a log line by __FILE__.
        made = folder / f'{file.stem}.o'
        includes = [f'-I{self.source / part}' for part in ('exec', 'include', 'include/corosync')]
        run(file.parent, 'gcc', '-O1', '-w', '-pthread', '-DHAVE_CONFIG_H',
            '-DLOGCONFIG_USE_ICMAP=1', *includes, *self._flags('--cflags'), '-c', file.name,
            '-o', made)
        return made

    def _flags(self, kind: str) -> list[str]:
        return run(self.directory, 'pkg-config', kind, 'libqb', 'libknet').split()
