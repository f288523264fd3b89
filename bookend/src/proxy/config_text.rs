//! Writes configuration files that consist of lines, `#` comments and blocks in braces.

/// The text of a configuration file.
pub(super) struct ConfigText {
    lines: Vec<String>,
    indent: &'static str,
    depth: usize,
}

impl ConfigText {
    /// An empty file whose blocks are indented by `indent`.
    pub(super) fn new(indent: &'static str) -> Self {
        Self { lines: Vec::new(), indent, depth: 0 }
    }

    pub(super) fn line(&mut self, line: impl AsRef<str>) {
        self.lines.push(format!("{}{}", self.indent.repeat(self.depth), line.as_ref()));
    }

    /// Begins a paragraph with a comment, which may have several lines.
    pub(super) fn comment(&mut self, comment: &str) {
        self.paragraph();
        for line in comment.lines() {
            self.line(format!("# {line}"));
        }
    }

    /// Adds an empty line, except at the start of the file or of a block.
    pub(super) fn paragraph(&mut self) {
        if self.lines.last().is_some_and(|line| !line.ends_with('{')) {
            self.lines.push(String::new());
        }
    }

    pub(super) fn block(&mut self, head: impl AsRef<str>, body: impl FnOnce(&mut Self)) {
        self.line(format!("{} {{", head.as_ref()));
        self.depth += 1;
        body(self);
        self.depth -= 1;
        self.line("}");
    }

    /// Returns the text, without the end of the last line.
    pub(super) fn finish(self) -> String {
        self.lines.join("\n")
    }
}
