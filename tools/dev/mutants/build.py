"""Builds mutants: compiles the changed file, and links it with the objects that Bazel has built.

    overlay = Overlay(root, bin_directory, work_directory, SUBJECTS['service'])
    error = overlay.build(mutant)            # empty if it compiles
    subprocess.run([overlay.cmapsim, 'check', *overlay.arguments['pages']])

Each job needs an overlay of its own, because a mutant replaces the one before it.
"""

import os
import pathlib
import shutil
import subprocess
from collections.abc import Sequence
from typing import Any


def places(text: str, lines: str) -> list[int]:
    """The offsets at which these whole lines are in the text."""
    found = []
    at = text.find(lines)
    while at >= 0:
        end = at + len(lines)
        if (at == 0 or text[at - 1] == '\n') and text[end:end + 1] in ('', '\n'):
            found.append(at)
        at = text.find(lines, at + 1)
    return found


def precompile(root: pathlib.Path, directory: pathlib.Path,
               subject: 'Subject') -> list[str | pathlib.Path]:
    """Precompiles the standard library's headers, to save time. Returns the compiler options for them."""
    header = directory / 'standard.h'
    directory.mkdir(parents=True, exist_ok=True)
    shutil.copy(root / 'tools/bazel/standard.h', header)
    subprocess.run(['g++', *OPTIONS, *subject.options, '-x', 'c++-header', header,
                    '-o', f'{header}.gch'], check=True)
    return ['-include', header]


def mutated(text: str, mutant: dict[str, Any]) -> str | None:
    """The source with the mutant's change, or None if the original lines are gone."""
    found = places(text, mutant['before'])
    if mutant['nth'] >= len(found):
        return None
    begin = found[mutant['nth']]
    return text[:begin] + mutant['after'] + text[begin + len(mutant['before']):]


OPTIONS = ['-std=c++20', '-O1', '-fPIC', '-w']


class Subject:
    """The sources that are mutated, and how to check a mutant of them."""

    def __init__(self, package: str, target: str, options: Sequence[str] = (),
                 link: Sequence[str] = (), arguments: Sequence[str] = (), pages: Sequence[str] = (),
                 habits: Sequence[str] | None = None,
                 recorded: Sequence[str] | None = None) -> None:
        self.package = package      # the package of the sources
        self.target = target        # Bazel's target that contains them
        self.options = options      # compiler options
        self.link = link            # linker options; empty: the same as Bazel's
        self.arguments = arguments  # arguments of `cmapsim check`
        # More arguments for each kind of comparison. None: the subject has no such comparison.
        self.judged_by = {'pages': pages, 'habits': habits, 'recorded': recorded}


def reimplementation(habits: list[str] | None) -> Subject:
    return Subject(
        'fixtures/reimplementation', 'fixtures/reimplementation/libcmap.so.4',
        options=['-fno-exceptions', '-fno-rtti', '-fvisibility=hidden'],
        link=['-shared', '-pthread', '-Wl,-soname,libcmap.so.4',
              '-Wl,--version-script={root}/fixtures/reimplementation/exports.map'],
        arguments=['--library={target}'],
        pages=['--expectations={root}/fixtures/expectations/reimplementation.yaml'],
        habits=habits)


SUBJECTS = {
    'reimplementation': reimplementation(['--expectations={root}/tools/dev/mutants/unlike.yaml']),
    # Its lines that handle errors, signals and timeouts, judged by the manual pages alone.
    'error-handling': reimplementation(None),
    # Checked with the machine's libcmap. Only the worker contains this service.
    'service': Subject('sim/service/cmap', 'sim/host/worker', recorded=[]),
}

# The command, and the programs that it starts for the virtual host and for worlds.
PROGRAMS = ['tools/cmapsim', 'sim/host/worker', 'sim/preload/guest_worker',
            'sim/preload/libcmapsim_preload.so', 'sim/world/kernel/kernel', 'sim/world/init/first_process']

# The directory of Bazel's output in the arguments of a link.
OUTPUT = 'bazel-out/k8-fastbuild/bin/'


class Overlay:
    """A directory like Bazel's output, but with a mutant in place of one file."""

    def __init__(self, root: pathlib.Path, bin_directory: pathlib.Path, directory: pathlib.Path,
                 subject: Subject, headers: Sequence[str | pathlib.Path] = ()) -> None:
        self.headers = headers  # the result of `precompile`
        self.root, self.bin, self.directory, self.subject = root, bin_directory, directory, subject
        self.target = directory / subject.target
        self.cmapsim = directory / 'tools/cmapsim'
        names = {'root': root, 'target': self.target}
        self.arguments = {
            judge: [argument.format(**names) for argument in [*subject.arguments, *more]]
            for judge, more in subject.judged_by.items() if more is not None}
        self.links = self.link_arguments(names)
        for name in (*PROGRAMS, subject.target):
            (directory / name).parent.mkdir(parents=True, exist_ok=True)
            self.link_or_copy((bin_directory / name).resolve(), directory / name)

    @staticmethod
    def link_or_copy(source: pathlib.Path, place: pathlib.Path) -> None:
        """Makes a hard link or a copy. With a symbolic link the command would find Bazel's worker."""
        place.unlink(missing_ok=True)
        try:
            os.link(source, place)
        except OSError:  # another file system
            shutil.copy(source, place)

    def link_arguments(self, names: dict[str, pathlib.Path]) -> list[str]:
        if self.subject.link:
            directory, name = (self.bin / self.subject.target).parent, self.target.name
            objects = sorted((directory / '_objs' / name).glob('*.o'))
            return [str(o) for o in objects] + [a.format(**names) for a in self.subject.link]
        recorded = (self.bin / f'{self.subject.target}-2.params').read_text().splitlines()
        at = recorded.index('-o')
        return [argument.replace(OUTPUT, f'{self.bin}/')
                for argument in recorded[:at] + recorded[at + 2:]]

    def build(self, mutant: dict[str, Any]) -> str:
        """Compiles and links the mutant. Returns the compiler's error, if any."""
        source = mutated((self.root / mutant['file']).read_text(), mutant)
        if source is None:
            return 'its lines are gone; run tools/dev/mutants/list'
        name = mutant['file'].rsplit('/', 1)[1]
        changed, compiled = self.directory / name, self.directory / 'mutant.o'
        changed.write_text(source)
        objects, theirs = f'{self.bin}/{self.subject.package}/_objs/', f'/{name[:-3]}.pic.o'
        links = [str(compiled) if a.startswith(objects) and a.endswith(theirs) else a
                 for a in self.links]
        assert links != self.links, f'{self.subject.target} links no object of {name} alone'
        for command in (
                ['g++', *OPTIONS, *self.subject.options, *self.headers, '-iquote', self.root,
                 '-c', changed, '-o', compiled],
                ['g++', '-o', self.target, *links]):
            self.target.unlink(missing_ok=True)
            made = subprocess.run(command, cwd=self.root, capture_output=True, text=True)
            if made.returncode != 0:
                errors = [line for line in made.stderr.splitlines() if 'error' in line]
                return (errors or made.stderr.splitlines() or ['no message'])[0]
        return ''
