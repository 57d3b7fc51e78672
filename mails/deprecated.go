package mails

import "time"

// Time formats t in its own time zone, for English, German or any other language.
//
// Deprecated: Use Forms.TimeOf, which follows the language files.
func Time(language string, t time.Time) string {
	switch language {
	case English:
		return t.Format("2 January 2006, 15:04 MST")
	case "de":
		return t.Format("02.01.2006, 15:04 Uhr (MST)")
	}
	return t.Format("2006-01-02 15:04 MST")
}
