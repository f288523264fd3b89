//! A field of a form, for customers and for staff. `parts/field_control.html` renders its control.

/// What a field is.
#[derive(Debug, Default)]
pub enum Control {
    #[default]
    Line,
    /// A line for which a phone shows the keyboard with this `inputmode`.
    Keyboard(&'static str),
    /// A text area with this many lines.
    Lines(u8),
    /// A line that the browser checks as this `type`, such as `email`.
    Input(&'static str),
    Day,
    /// A line whose value the page omits.
    Password,
    Choice(Vec<ChoiceGroup>),
    /// A box that has a tick if the value is not empty.
    Tick,
}

impl Control {
    /// A list in which the choice with this value is selected, or a line if there are no choices.
    pub fn from_choices(mut choices: Vec<Choice>, selected: &str) -> Self {
        for choice in &mut choices {
            choice.is_selected = choice.value == selected;
        }
        if choices.is_empty() { Self::Line } else { Self::Choice(ungrouped(choices)) }
    }
}

/// A field with its label, its hint and its error.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent attributes")]
pub struct Field {
    pub id: String,
    pub name: String,
    pub label: &'static str,
    pub hint: String,
    pub placeholder: &'static str,
    /// The classes that give it its width, such as `half` or `third`.
    pub class: &'static str,
    pub control: Control,
    pub value: String,
    /// Empty if the value is valid.
    pub error: String,
    /// The text that another operator has saved since the page was opened.
    pub stored: Option<String>,
    /// What browsers may fill in; empty for nothing.
    pub autocomplete: String,
    /// Maximum characters; 0 for no limit.
    pub max: usize,
    /// Whether its label says that it may stay empty.
    pub is_optional: bool,
    /// Whether the browser insists on it. A field that a page can hide must not be required.
    pub is_required: bool,
    pub is_disabled: bool,
    pub has_focus: bool,
}

impl Field {
    pub fn new(name: &str, label: &'static str) -> Self {
        Self { id: name.replace('.', "-"), name: name.to_owned(), label, ..Self::default() }
    }

    pub fn tick(name: &str, label: &'static str, is_ticked: bool) -> Self {
        let value = if is_ticked { "yes".into() } else { String::new() };
        Self { value, control: Control::Tick, ..Self::new(name, label) }
    }

    #[must_use]
    pub fn with_class(self, class: &'static str) -> Self {
        Self { class, ..self }
    }

    #[must_use]
    pub fn with_control(self, control: Control) -> Self {
        Self { control, ..self }
    }
}

/// An option of a list.
#[derive(Debug, Clone)]
pub struct Choice {
    pub value: String,
    pub label: String,
    /// The names and values of its `data-` attributes.
    pub data: Vec<(&'static str, String)>,
    pub is_selected: bool,
}

impl Choice {
    pub fn new(value: impl Into<String>, label: impl Into<String>) -> Self {
        Self { value: value.into(), label: label.into(), data: Vec::new(), is_selected: false }
    }

    #[must_use]
    pub fn selected_if(self, is_selected: bool) -> Self {
        Self { is_selected, ..self }
    }
}

/// Options under a heading.
#[derive(Debug, Clone)]
pub struct ChoiceGroup {
    /// Empty for options without one.
    pub label: String,
    /// The code of the country whose states they are, or nothing.
    pub country: String,
    pub choices: Vec<Choice>,
}

/// Returns a list without headings.
pub fn ungrouped(choices: impl IntoIterator<Item = Choice>) -> Vec<ChoiceGroup> {
    vec![ChoiceGroup { label: String::new(), country: String::new(), choices: choices.into_iter().collect() }]
}
