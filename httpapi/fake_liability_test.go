package httpapi

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine"
)

func (f *fake) OwedCardsCSV(_ context.Context, c engine.Call, q engine.OwedCardsQuery, w io.Writer) error {
	if err := f.saw(c, "OwedCardsCSV", q.Campaign); err != nil {
		return err
	}
	_, err := io.WriteString(w, "Code,Owed\n")
	return err
}
