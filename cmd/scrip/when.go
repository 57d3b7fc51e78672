package main

import "github.com/scrip-engine/scrip/wire"

// when is a timestamp, or a date that the server interprets in the project's time zone.
type when wire.Time

// UnmarshalText reads 2027-01-31 or 2027-01-31T12:00:00Z.
func (w *when) UnmarshalText(text []byte) error {
	t, err := wire.ParseDay(string(text))
	*w = when(t)
	return err
}
