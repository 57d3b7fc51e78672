package domain

import (
	"cmp"
	"encoding/json"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// This file implements a program's loyalty_tiers_expiration.

// monthsOfPeriod holds the lengths of calendar periods, which start in January.
var monthsOfPeriod = map[string]int{"MONTH": 1, "QUARTER": 3, "HALF_YEAR": 6, "YEAR": 12}

// CompileTiersExpiration validates and encodes w. It returns nil if w is empty.
func CompileTiersExpiration(c *core.Call, isProgram bool, w *wire.TiersExpiration) (json.RawMessage, error) {
	const field = "loyalty_tiers_expiration"
	if w == nil || *w == (wire.TiersExpiration{}) {
		return nil, nil
	}
	if !isProgram {
		return nil, core.Field(c, wire.KeyNotSupported, field, OnlyOfPrograms)
	}
	if part, reason := checkTiersExpiration(w); reason != "" {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, field+part, reason)
	}
	return json.RawMessage(MustJSON(w)), nil
}

func checkTiersExpiration(w *wire.TiersExpiration) (field, reason string) {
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
	if _, err := discount.ReadSpan("extend", end.Extend); end.Extend != "" && errors.As(err, &bad) {
		return ".expiration_date.extend", bad.Message
	}
	return "", ""
}

func ReadTiersExpiration(program *catalog.Campaign) *wire.TiersExpiration {
	if len(program.Tiers) == 0 {
		return nil
	}
	w := new(wire.TiersExpiration)
	if json.Unmarshal(program.Tiers, w) != nil {
		return nil
	}
	return w
}

// tierClock computes tier expiration in the program's time zone.
type tierClock struct {
	zone   *time.Location
	months int // qualification period; 0 if tiers follow the balance
	end    wire.TierEnd
	extend *discount.Span
}

// tierClockOf returns nil if tiers expire as soon as the balance drops.
func (svc *Service) tierClockOf(v catalog.View, program *catalog.Campaign) *tierClock {
	w := ReadTiersExpiration(program)
	if w == nil || w.ExpirationDate == nil || cmp.Or(w.ExpirationDate.Type, wire.TierEndsWithDrop) == wire.TierEndsWithDrop {
		return nil
	}
	k := &tierClock{zone: svc.ZoneOf(v.Project(program.Project), program), months: monthsOfPeriod[w.QualificationPeriod], end: *w.ExpirationDate}
	if span, err := discount.ReadSpan("extend", k.end.Extend); err == nil { // otherwise unset
		k.extend = &span
	}
	return k
}

// until returns the expiration of a tier based on a balance held until at, or on points earned
// then.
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
	last := t.Add(-time.Millisecond) // midnight belongs to the previous day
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

func (k *tierClock) periodOf(at int64) int64 {
	return endOfPeriod(time.UnixMilli(at).In(k.zone), k.months).UnixMilli()
}

// endOfPeriod returns the start of the period after t's.
func endOfPeriod(t time.Time, months int) time.Time {
	first := (int(t.Month())-1)/months*months + 1
	return time.Date(t.Year(), time.Month(first+months), 1, 0, 0, 0, 0, t.Location())
}
