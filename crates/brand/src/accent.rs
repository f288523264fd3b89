//! The accent colour, and its shades for light and dark pages.

use std::fmt;
use std::str::FromStr;

/// The contrast that WCAG 2.2 demands of text (success criterion 1.4.3).
const MIN_CONTRAST: f64 = 4.5;
/// The darkest background of a light page: `--hair` in the style sheets.
const LIGHT_BACKGROUND: Rgb = Rgb([0xe9, 0xe1, 0xd1]);
/// The lightest background of a dark page.
const DARK_BACKGROUND: Rgb = Rgb([0x36, 0x2e, 0x27]);

/// A colour in sRGB. Its text is `#8f2d2a`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rgb(pub [u8; 3]);

impl Rgb {
    /// Returns the relative luminance, as WCAG defines it.
    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|channel| {
            let value = f64::from(channel) / 255.0;
            if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    /// Returns the contrast ratio of two colours, from 1 to 21.
    pub fn contrast(self, other: Self) -> f64 {
        let (one, other) = (self.luminance() + 0.05, other.luminance() + 0.05);
        one.max(other) / one.min(other)
    }

    /// Mixes in a grey, from none of it at 0 to only that at 255. The hue stays.
    fn mixed(self, grey: u8, share: u8) -> Self {
        Self(self.0.map(|channel| blend(grey, channel, share)))
    }
}

/// Returns the channel `top` painted over `bottom` with this opacity.
pub(crate) fn blend(top: u8, bottom: u8, opacity: u8) -> u8 {
    let sum = u32::from(top) * u32::from(opacity) + u32::from(bottom) * u32::from(u8::MAX - opacity);
    u8::try_from((sum + 127) / 255).unwrap_or(u8::MAX)
}

impl fmt::Display for Rgb {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [red, green, blue] = self.0;
        write!(to, "#{red:02x}{green:02x}{blue:02x}")
    }
}

impl FromStr for Rgb {
    type Err = ();

    /// Reads six or three hexadecimal digits, with or without `#`.
    fn from_str(text: &str) -> Result<Self, ()> {
        let digit = |letter: char| u8::try_from(letter.to_digit(16)?).ok();
        let digits: Vec<u8> = text.trim().trim_start_matches('#').chars().map(digit).collect::<Option<_>>().ok_or(())?;
        match digits.len() {
            3 => Ok(Self([0, 1, 2].map(|at| digits[at] * 17))),
            6 => Ok(Self([0, 2, 4].map(|at| digits[at] * 16 + digits[at + 1]))),
            _ => Err(()),
        }
    }
}

/// The colour that an owner has chosen for links and buttons. Pages use its shades, which are readable whatever the choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Accent(pub Rgb);

impl Default for Accent {
    /// The red of the style sheets.
    fn default() -> Self {
        Self(Rgb([0x8f, 0x2d, 0x2a]))
    }
}

impl Accent {
    /// Returns the shade for light pages and paper: the colour, darkened as far as text needs.
    pub fn on_light(self) -> Rgb {
        readable(self.0, 0, LIGHT_BACKGROUND)
    }

    /// Returns the shade for dark pages: the colour, lightened as far as text needs.
    pub fn on_dark(self) -> Rgb {
        // White alone would turn a dark colour grey, so its channels are raised in proportion first.
        let brightest = u32::from(self.0.0.into_iter().max().unwrap_or_default());
        let raise = |channel: u8| u8::try_from(u32::from(channel) * brightest.max(200) / brightest.max(1));
        readable(Rgb(self.0.0.map(|channel| raise(channel).unwrap_or(u8::MAX))), u8::MAX, DARK_BACKGROUND)
    }
}

/// Returns the colour with the least of this grey that makes it readable on the background.
fn readable(colour: Rgb, grey: u8, background: Rgb) -> Rgb {
    let mut shades = (0..=u8::MAX).map(|share| colour.mixed(grey, share));
    shades.find(|shade| shade.contrast(background) >= MIN_CONTRAST).unwrap_or(Rgb([grey; 3]))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn colour(text: &str) -> Rgb {
        text.parse().expect("a colour")
    }

    #[test]
    fn contrast_has_the_known_values() {
        assert!((colour("000").contrast(colour("fff")) - 21.0).abs() < 0.01);
        assert!((colour("767676").contrast(colour("fff")) - 4.54).abs() < 0.01);
    }

    #[test]
    fn every_accent_is_readable_on_pages_and_under_the_text_of_buttons() {
        let light = ["fff", "f7f2e7", "fdfaf3", "efe8d9", "fff8ee"].map(colour);
        let dark = ["191613", "231f1b", "24201b", "2a1210"].map(colour);
        let steps = || (0..=u8::MAX).step_by(17);
        for channels in
            steps().flat_map(|red| steps().flat_map(move |green| steps().map(move |blue| [red, green, blue])))
        {
            let accent = Accent(Rgb(channels));
            for (shade, others) in [(accent.on_light(), &light[..]), (accent.on_dark(), &dark[..])] {
                assert!(others.iter().all(|other| shade.contrast(*other) >= 4.5), "{}: {shade}", accent.0);
            }
        }
    }

    #[test]
    fn a_readable_colour_stays_and_a_shade_keeps_its_hue() {
        assert_eq!(Accent::default().on_light(), Accent::default().0);
        assert_eq!(Accent(colour("ffd700")).on_dark(), colour("ffd700"));
        let Rgb([red, green, blue]) = Accent(colour("001f3f")).on_dark();
        assert!(red + 30 < green && green + 30 < blue, "{red} {green} {blue}");
    }

    #[test]
    fn a_colour_has_three_or_six_digits() {
        assert_eq!([" #1D6B4F ", "fa0"].map(|text| colour(text).to_string()), ["#1d6b4f", "#ffaa00"]);
        for wrong in ["", "red", "#12345", "#1d6b4f;}", "+1+2+3", "ééé"] {
            assert_eq!(wrong.parse::<Rgb>(), Err(()), "{wrong}");
        }
    }
}
