package domain

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

const languagesMax = 10

// Languages returns the caller's accepted languages in order of preference.
func Languages(c *core.Call) []string {
	if c.Languages == "" {
		return nil
	}
	type delivery struct {
		tag    string
		weight float64
	}
	var prefs []delivery
	for part := range strings.SplitSeq(c.Languages, ",") {
		tag, parameter, weighed := strings.Cut(strings.TrimSpace(part), ";")
		entry := delivery{strings.TrimSpace(tag), 1}
		if weighed {
			weight, err := strconv.ParseFloat(strings.TrimPrefix(strings.TrimSpace(parameter), "q="), 64)
			if err != nil || weight <= 0 {
				continue
			}
			entry.weight = weight
		}
		if prefs = append(prefs, entry); len(prefs) == languagesMax {
			break
		}
	}
	slices.SortStableFunc(prefs, func(a, b delivery) int { return cmp.Compare(b.weight, a.weight) })
	tags := make([]string, 0, len(prefs))
	for _, w := range prefs {
		tags = append(tags, w.tag)
	}
	return tags
}

// AttemptsMax bounds the attempts of one request. Conflicts are common only on a shared gift card,
// where each payment changes the amounts of the codes that follow it.
const AttemptsMax = 40

// WireError is core.AsWire that passes nil through.
func WireError(c *core.Call, err error) error {
	if err == nil {
		return nil
	}
	return core.AsWire(c, err)
}

func SameRequest(c *core.Call, rec *journal.Record, fingerprint uint64) error {
	if rec.FPVersion == coupon.FingerprintVersion && rec.Fingerprint != fingerprint {
		return core.Declined(c, coupon.KeyConflict, "")
	}
	return nil
}

func JoinSentences(parts ...string) string {
	return strings.TrimSpace(strings.Join(parts, " "))
}

// WrongGuessesMax is the number of wrong codes allowed per rate limit window. It exceeds plausible
// typos but keeps 12 random characters unguessable.
const WrongGuessesMax = 20

// URLFor returns the public URL of a path.
func (svc *Service) URLFor(path string) string { return strings.TrimSuffix(svc.PublicURL, "/") + path }
