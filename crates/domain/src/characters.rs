//! Characters that get into typed or pasted text without their writer seeing them.

/// Whether a character has no shape of its own: white space, control characters, fillers, and what Unicode ignores by default.
pub fn is_invisible(letter: char) -> bool {
    letter.is_whitespace() || letter.is_control() || is_stray(letter) || is_modifier(letter)
}

/// Whether an invisible character means nothing in a name or an address, such as a zero-width space or a soft hyphen.
pub const fn is_stray(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}'
            | '\u{200b}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{2800}'
            | '\u{3164}'
            | '\u{feff}'
            | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffb}'
    )
}

/// Whether an invisible character changes how its neighbours look, as the joiners in Persian names and in emoji do.
const fn is_modifier(letter: char) -> bool {
    matches!(
        letter,
        '\u{34f}'
            | '\u{61c}'
            | '\u{115f}'..='\u{1160}'
            | '\u{17b4}'..='\u{17b5}'
            | '\u{180b}'..='\u{180f}'
            | '\u{200c}'..='\u{200f}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{1bca0}'..='\u{1bca3}'
            | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e0fff}'
    )
}

/// Returns the ASCII character for a full-width one, which keyboards for East Asian scripts type. Others stay as they are.
pub fn to_half_width(letter: char) -> char {
    match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - u32::from('！') + u32::from('!')).unwrap_or(letter),
        _ => letter,
    }
}
