package cli

import (
	"github.com/scrip-engine/scrip/wire"
)

// timeFlag is a timestamp, or a date that the server interprets in the project's time zone.
type timeFlag wire.Time

// UnmarshalText reads 2027-01-31 or 2027-01-31T12:00:00Z.
func (w *timeFlag) UnmarshalText(text []byte) error {
	t, err := wire.ParseDay(string(text))
	*w = timeFlag(t)
	return err
}
