"""Draws the fences named `zootrope`, `js zootrope` or `ts zootrope`, for MkDocs 1.4 or newer. In mkdocs.yml:

hooks: [node_modules/zootrope/core/node/mkdocs_hook.py]

To let fences draw machines from modules, which runs them, add:

extra: { zootrope_run_modules: true }

Once a page's snippets are included, each fence is replaced by a word that means nothing to Markdown. The figure takes that
word's place in the finished HTML, so no other extension can change the figure.
"""
import copy
import difflib
import html
import json
import os
import re
import subprocess
import uuid
from pathlib import Path

from markdown import Extension, Markdown
from markdown.postprocessors import Postprocessor
from markdown.preprocessors import Preprocessor
from mkdocs.exceptions import PluginError

PROGRAM = Path(__file__).parents[2] / "dist/core/node/chunks/mkdocs-process.js"
# This also matches a fence whose name is misspelt, so that the build stops.
MAYBE_FENCE = re.compile(r"(```|~~~).*(zo|trop)", re.IGNORECASE)
MAYBE_FIGURE = re.compile(rf"{MAYBE_FENCE.pattern}|zootrope|<\w+-figure", re.IGNORECASE)
PLACEHOLDER = re.compile(r"zootrope[0-9a-f]{32}")
UNINDEXED = re.compile(r'<(svg|p|summary)\b[^>]* data-search-exclude="" data-pagefind-ignore[^>]*>.*?</\1>', re.DOTALL)


class Session:
    """What lasts from one event to the next. `mkdocs serve` loads this module once for all its builds."""

    is_serving = False
    is_dirty = False
    page_file = "page"
    node = None
    server = None
    watched = set()
    unchecked = []


def on_startup(command, dirty=False, **_):
    Session.is_serving = command == "serve"
    Session.is_dirty = dirty


def on_config(config, **_):
    # While `mkdocs serve` shows pages as they are written, a page says what is wrong with it, and nothing stops.
    options = {"strict": not Session.is_serving, "runModules": config["extra"].get("zootrope_run_modules") is True}
    if Session.is_serving:
        options["seeds"] = 1
    # Last, because it looks for the snippets extension.
    config["markdown_extensions"].append(Figures(options))


def on_pre_build(config, **_):
    Session.unchecked.clear()
    for plugin in config["plugins"].values():
        index = getattr(plugin, "search_index", None)
        if hasattr(index, "add_entry_from_context"):
            index.add_entry_from_context = without_drawings(index.add_entry_from_context)


def on_nav(nav, config, files, **_):
    """`--dirty` skips a page whose own file is unchanged, although its figures may come from other files."""
    if not Session.is_dirty:
        return
    md = Markdown(extensions=config["markdown_extensions"], extension_configs=config["mdx_configs"])
    for file in files.documentation_pages():
        if not file.is_modified() and uses_other_files(file.abs_src_path, md):
            file.is_modified = lambda: True


def on_pre_page(page, **_):
    Session.page_file = page.file.abs_src_path or page.file.src_uri


def on_page_content(_content, **_):
    check_pages()


def on_post_build(**_):
    """A plugin may have converted some Markdown after the last page, such as a blog's excerpts."""
    check_pages()


def on_serve(server, **_):
    Session.server = server
    for file in Session.watched:
        server.watch(file)


def on_shutdown():
    if Session.node:
        Session.node.communicate()
        Session.node = None


def without_drawings(add_page):
    """The built-in search ignores `data-search-exclude`, and would index every label and tick."""

    def add_words(page):
        words = copy.copy(page)
        words.content = page.content and UNINDEXED.sub("", page.content)
        return add_page(words)

    return add_words


def uses_other_files(page_file, md):
    lines = read_lines(page_file)
    included = md.preprocessors["snippet"].run(list(lines)) if "snippet" in md.preprocessors else lines
    text = "\n".join(included)
    return MAYBE_FIGURE.search(text) and (included != lines or re.search(r"\b(machine|design)\s*:|\.zootrope\.svg", text, re.IGNORECASE))


def watch(file):
    if file not in Session.watched and os.path.isfile(file):
        Session.watched.add(file)
        if Session.server:
            Session.server.watch(file)


def ask_node(request):
    try:
        if Session.node is None or Session.node.poll() is not None:
            Session.node = subprocess.Popen(["node", str(PROGRAM)], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        Session.node.stdin.write(json.dumps(request).encode() + b"\n")
        Session.node.stdin.flush()
    except OSError as error:
        raise PluginError(f"zootrope: cannot run Node.js, which draws the figures: {error}") from error
    reply = Session.node.stdout.readline()
    if not reply:
        raise PluginError(f"zootrope: Node.js ended with status {Session.node.wait()} before it had drawn a figure")
    return json.loads(reply)


def ask_checked(request):
    """Stops the build if a figure fails its check."""
    reply = ask_node(request)
    for file in reply["files"]:
        watch(file)
    if "error" in reply:
        raise PluginError(reply["error"])
    return reply


def check_pages():
    """Checks all that `zootrope check` does, including elements, written verdicts and pictures."""
    while Session.unchecked:
        ask_checked(Session.unchecked.pop(0))


def read_lines(file):
    return Path(file).read_text(encoding="utf-8-sig", errors="replace").split("\n")


class Source:
    """Lines that were taken from one file: a page without its front matter, or some part of a snippet's file."""

    def __init__(self, file, lines):
        self.file = file
        self.lines = [Line(text, self, index) for index, text in enumerate(lines)]
        self.numbers = None

    def line_number(self, index):
        if self.numbers is None:
            self.numbers = self.find_lines()
        # A line that a plugin has written is reported at the last one before it that is in the file.
        return next((self.numbers[at] for at in range(index, -1, -1) if at in self.numbers), 1)

    def find_lines(self):
        """Neither MkDocs nor the snippets extension keeps line numbers, so this compares the lines with the file's."""
        own = [line.strip() for line in self.lines]
        whole = [line.strip() for line in read_lines(self.file)] if os.path.isfile(self.file) else own
        if whole[-len(own) :] == own:
            blocks = [(0, len(whole) - len(own), len(own))]
        else:
            blocks = difflib.SequenceMatcher(None, own, whole, autojunk=False).get_matching_blocks()
        return {start + at: found + at + 1 for start, found, size in blocks for at in range(size)}


class Line(str):
    """A line that remembers where it is from, also when the snippets extension indents it."""

    def __new__(cls, text, source, index):
        line = super().__new__(cls, text)
        line.source, line.index_in_source = source, index
        return line

    def __radd__(self, indent):
        return Line("".join([indent, self]), self.source, self.index_in_source)


def origin_of(lines, index):
    """Returns the file and the line number. A downloaded line has none, so it gets that of an earlier line."""
    line = next((line for line in (lines[at] for at in range(index, -1, -1)) if isinstance(line, Line)), None)
    return (line.source.file, line.source.line_number(line.index_in_source)) if line is not None else (Session.page_file, 1)


def shown_path(file):
    return str(Path(file).relative_to(Path.cwd())) if Path.cwd() in Path(file).parents else file


def traced(lines):
    origins = [origin_of(lines, index) for index in range(len(lines))]
    shown = {file: shown_path(file) for file in {file for file, _ in origins}}
    return [{"file": shown[file], "line": number, "text": line.replace("\r", "")} for line, (file, number) in zip(lines, origins)]


class Figures(Extension):
    def __init__(self, options):
        super().__init__()
        self.options = options

    def extendMarkdown(self, md):
        # Python-Markdown would wrap an element that it doesn't know in a paragraph, which a `<pre>` inside it would end.
        md.block_level_elements.append("zootrope-figure")
        if "snippet" in md.preprocessors:
            number_snippets(md.preprocessors["snippet"])
        fences = {}
        # Snippets are included at priority 32, and SuperFences may take fences out at 31.05.
        md.preprocessors.register(NumberLines(Session.page_file), "zootrope_lines", 32.5)
        md.preprocessors.register(TakeFences(fences, self.options), "zootrope", 31.5)
        md.postprocessors.register(PlaceFigures(fences), "zootrope", -100)


def number_snippets(snippets):
    parse = snippets.parse_snippets

    def parse_numbered(lines, file_name=None, *args, **kwargs):
        if file_name and os.path.isfile(file_name):
            lines = Source(os.path.abspath(file_name), lines).lines
        return parse(lines, file_name, *args, **kwargs)

    snippets.parse_snippets = parse_numbered


class NumberLines(Preprocessor):
    """Keeps its own page, because the blog plugin converts a post's excerpt while another page is being built."""

    def __init__(self, page_file):
        super().__init__()
        self.page_file = page_file

    def run(self, lines):
        return Source(self.page_file, lines).lines


class Fence:
    def __init__(self, found, lines, options):
        self.found, self.options = found, options
        self.span = range(found["line"] - 2, min(found["lastLine"], len(lines)))
        self.origins = [origin_of(lines, index) for index in self.span]
        self.lines = [lines[index][len(found["before"]) :] for index in self.span]

    def draw(self):
        """Returns the figure's HTML, or None if the fence is only misnamed. Stops the build if the fence fails its check."""
        origins = [f"{shown_path(file)}:{line}" for file, line in self.origins]
        for file, _ in self.origins:
            watch(file)
        return ask_checked({"fence": self.found, "file": self.origins[0][0], "origins": origins, "options": self.options}).get("html")

    def as_code(self, indent):
        """Returns the fence's own lines, for a code sample that it turns out to be a part of."""
        if self.options["strict"] and not self.found["mayBeSample"]:
            file, line = self.origins[0]
            raise PluginError(
                f"zootrope\n{shown_path(file)}:{line}: ? Not tested. MkDocs reads this fence as a part of a code block. "
                "Check its indentation, and that mkdocs.yml has the extension for the block around it."
            )
        return f"\n{indent}".join(html.escape(line, quote=False) for line in self.lines)


class TakeFences(Preprocessor):
    def __init__(self, fences, options):
        super().__init__()
        self.fences, self.options = fences, options

    def run(self, lines):
        # A carriage return would be a line break to the scanner.
        page = "\n".join(line.replace("\r", "") for line in lines)
        if MAYBE_FIGURE.search(page):
            Session.unchecked.append({"file": Session.page_file, "lines": traced(lines), "options": self.options})
        if not MAYBE_FENCE.search(page):
            return lines
        replaced = {}
        for found in ask_node({"page": page}):
            fence = Fence(found, lines, self.options)
            if not found["isFigure"] and not (found["hidesFigure"] and self.options["strict"]):
                # It stays a code block, and only gets a warning.
                if not found["mayBeSample"]:
                    fence.draw()
                continue
            word = f"zootrope{uuid.uuid4().hex}"
            self.fences[word] = fence
            replaced.update({index: [] for index in [*fence.span, found.get("picture")]})
            # In a list or a quotation, empty lines could end the block.
            replaced[fence.span[0]] = [found["before"] + word] if found["before"] else ["", word, ""]
        return [kept for index, line in enumerate(lines) for kept in replaced.get(index, [line])]


class PlaceFigures(Postprocessor):
    def __init__(self, fences):
        super().__init__()
        self.fences = fences

    def run(self, text):
        if not self.fences:
            return text
        word = PLACEHOLDER.pattern
        return re.sub(rf"(?s)(<code\b.*?</code>)|<p>({word})</p>|({word})", self.replace, text)

    def replace(self, match):
        if match[1]:
            return re.sub(rf"(?m)(^(?: |&gt;)*)?({PLACEHOLDER.pattern})", self.restore, match[1])
        fence = self.fences.get(match[2] or match[3])
        return fence.draw() if fence else match[0]

    def restore(self, match):
        fence = self.fences.get(match[2])
        return (match[1] or "") + fence.as_code(match[1] or "") if fence else match[0]
