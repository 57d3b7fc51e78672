package offers

import (
	"cmp"
	"encoding/json"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// For how long a member keeps a tier: loyalty_tiers_expiration of a program.

// monthsOfPeriod are the calendar's periods, which begin with January.
var monthsOfPeriod = map[string]int{"MONTH": 1, "QUARTER": 3, "HALF_YEAR": 6, "YEAR": 12}

// compileTiersExpiration checks it, and returns what the catalog keeps; nil where it says nothing.
func compileTiersExpiration(c *core.Call, isProgram bool, w *wire.TiersExpiration) (json.RawMessage, error) {
	const field = "loyalty_tiers_expiration"
	if w == nil || *w == (wire.TiersExpiration{}) {
		return nil, nil
	}
	if !isProgram {
		return nil, core.Field(c, wire.KeyNotSupported, field, onlyOfPrograms)
	}
	if part, why := checkTiersExpiration(w); why != "" {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field+part, why)
	}
	return json.RawMessage(textOf(w)), nil
}

func checkTiersExpiration(w *wire.TiersExpiration) (field, why string) {
	end := cmp.Or(w.ExpirationDate, new(wire.TierEnd))
	byPeriod, endsByPeriod := w.QualificationType == wire.TierByPeriod, end.Type == wire.TierEndsWithPeriod || end.Type == wire.TierEndsWithNext
	switch {
	case w.QualificationType == "":
		return ".qualification_type", "is required"
	case byPeriod != (w.QualificationPeriod != ""):
		return ".qualification_period", "is required with " + wire.TierByPeriod + ", and not allowed otherwise"
	case byPeriod && !endsByPeriod:
		return ".expiration_date.type", "must be END_OF_PERIOD or END_OF_NEXT_PERIOD with " + wire.TierByPeriod
	case !byPeriod && endsByPeriod:
		return ".expiration_date.type", "must be BALANCE_DROP or CUSTOM with " + wire.TierByBalance
	case end.Type == wire.TierEndsAfterDrop && end.Extend == "":
		return ".expiration_date.extend", "is required with CUSTOM: how long the tier is kept"
	case !byPeriod && end.Type != wire.TierEndsAfterDrop && (end.Extend != "" || end.Rounding != nil):
		return ".expiration_date.type", "must be CUSTOM if the tier is kept after the balance drops"
	}
	if r := end.Rounding; r != nil && monthsOfPeriod[r.Type] == 0 && (r.Type == "" || r.Value.Or(12) > 11) {
		return ".expiration_date.rounding", "needs a type, and with CUSTOM a value from 0 for January to 11"
	}
	var bad *wire.FieldError
	if _, err := promo.ReadSpan("extend", end.Extend); end.Extend != "" && errors.As(err, &bad) {
		return ".expiration_date.extend", bad.Message
	}
	return "", ""
}

func readTiersExpiration(program *catalog.Campaign) *wire.TiersExpiration {
	if len(program.Tiers) == 0 {
		return nil
	}
	w := new(wire.TiersExpiration)
	if json.Unmarshal(program.Tiers, w) != nil {
		return nil
	}
	return w
}

// tierClock says until when a tier is kept, by the clocks of its program.
type tierClock struct {
	zone   *time.Location
	months int // of the period in which points are summed; 0: tiers go by the balance
	end    wire.TierEnd
	extend *promo.Span
}

// tierClockOf is nil for a program whose tiers end when the balance drops.
func (e *Offers) tierClockOf(v catalog.View, program *catalog.Campaign) *tierClock {
	w := readTiersExpiration(program)
	if w == nil || w.ExpirationDate == nil || cmp.Or(w.ExpirationDate.Type, wire.TierEndsWithDrop) == wire.TierEndsWithDrop {
		return nil
	}
	k := &tierClock{zone: e.ZoneOf(v.Project(program.Project), program), months: monthsOfPeriod[w.QualificationPeriod], end: *w.ExpirationDate}
	if span, err := promo.ReadSpan("extend", k.end.Extend); err == nil { // else there is none
		k.extend = &span
	}
	return k
}

// until is when a tier ends that a member had by a balance up to an instant, or by points that came then.
func (k *tierClock) until(at int64) int64 {
	t := time.UnixMilli(at).In(k.zone)
	if k.months != 0 {
		t = endOfPeriod(t, k.months)
	}
	if k.end.Type == wire.TierEndsWithNext {
		t = endOfPeriod(t, k.months)
	}
	if k.extend != nil {
		t = k.extend.After(t, 1)
	}
	last := t.Add(-time.Millisecond) // an end at midnight belongs to the day before
	switch r := k.end.Rounding; {
	case r == nil:
	case monthsOfPeriod[r.Type] != 0:
		t = endOfPeriod(last, monthsOfPeriod[r.Type])
	default:
		more := (int(r.Value.Value) + 13 - int(last.Month())) % 12
		t = time.Date(last.Year(), last.Month()+time.Month(more+1), 1, 0, 0, 0, 0, k.zone)
	}
	return t.UnixMilli()
}

// periodOf tells the periods apart in which points are summed.
func (k *tierClock) periodOf(at int64) int64 {
	return endOfPeriod(time.UnixMilli(at).In(k.zone), k.months).UnixMilli()
}

// endOfPeriod is the first instant after the period of so many months that t lies in.
func endOfPeriod(t time.Time, months int) time.Time {
	first := (int(t.Month())-1)/months*months + 1
	return time.Date(t.Year(), time.Month(first+months), 1, 0, 0, 0, 0, t.Location())
}
