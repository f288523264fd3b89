//! `/desk/scan`: staff scan books onto a list, and hand them over, receive them, count them, or order them for a caller.
