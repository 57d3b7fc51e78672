package backups

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// Object names. They sort chronologically.
const (
	logFolder    = "log"
	baseFolder   = "base"
	baseName     = "base" + suffix
	filesFolder  = "files/"
	markFolder   = "place/"
	erasuresName = "erasures"
	suffix       = ".zst"

	timeFormat = "20060102T150405.000Z"
)

func formatTime(ms int64) string { return time.UnixMilli(ms).UTC().Format(timeFormat) }

func parseTime(text string) (int64, bool) {
	t, err := time.Parse(timeFormat, text)
	return t.UnixMilli(), err == nil
}

func chainName(number uint64, writer string) string { return fmt.Sprintf("%06d-%s", number, writer) }

func segmentName(chain string, number uint64, until int64, writer string) string {
	return segmentPrefix(chain, number) + formatTime(until) + "-" + writer + suffix
}

func segmentPrefix(chain string, number uint64) string {
	return fmt.Sprintf("%s/%s/%010d-", chain, logFolder, number)
}

func baseFolderName(chain string, number uint64, at int64) string {
	return fmt.Sprintf("%s/%s/%010d-%s/", chain, baseFolder, number, formatTime(at))
}

// chain lists a chain's objects.
type chain struct {
	name     string
	number   uint64
	segments []segmentRef
	bases    []baseRef
	all      []string // names of its objects
}

type segmentRef struct {
	name   string
	number uint64
	until  int64
}

type baseRef struct {
	folder   string
	number   uint64 // first segment after the base
	at       int64  // earliest restorable time
	complete bool
	parts    []string
}

// listChains returns the chains in order, ignoring unrelated objects.
func listChains(ctx context.Context, store blobstore.Store) ([]chain, error) {
	all, err := store.List(ctx, "")
	if err != nil {
		return nil, err
	}
	var chains []chain
	for _, o := range all {
		name, number, rest, ok := chainOf(o.Name)
		if !ok {
			continue
		}
		if n := len(chains); n == 0 || chains[n-1].name != name {
			chains = append(chains, chain{name: name, number: number})
		}
		chains[len(chains)-1].add(o.Name, rest)
	}
	slices.SortStableFunc(chains, func(a, b chain) int { return cmp.Compare(a.number, b.number) })
	return chains, nil
}

func chainOf(object string) (name string, number uint64, rest string, ok bool) {
	name, rest, _ = strings.Cut(object, "/")
	digits, writer, ok := strings.Cut(name, "-")
	number, err := strconv.ParseUint(digits, 10, 64)
	return name, number, rest, ok && err == nil && chainName(number, writer) == name
}

func (c *chain) add(name, rest string) {
	c.all = append(c.all, name)
	parts := strings.Split(rest, "/")
	if len(parts) < 2 {
		return
	}
	fields := strings.Split(strings.TrimSuffix(parts[1], suffix), "-")
	number, err := strconv.ParseUint(fields[0], 10, 64)
	if err != nil || len(fields) < 2 {
		return
	}
	at, ok := parseTime(fields[1])
	switch {
	case !ok:
	case parts[0] == logFolder && len(parts) == 2 && len(fields) == 3 && strings.HasSuffix(name, suffix):
		c.segments = append(c.segments, segmentRef{name, number, at})
	case parts[0] == baseFolder && len(parts) == 3:
		folder := strings.TrimSuffix(name, parts[2])
		if n := len(c.bases); n == 0 || c.bases[n-1].folder != folder {
			c.bases = append(c.bases, baseRef{folder: folder, number: number, at: at})
		}
		b := &c.bases[len(c.bases)-1]
		b.complete = b.complete || parts[2] == baseName
		b.parts = append(b.parts, name)
	}
}

// completeBases returns the bases that can be restored.
func (c *chain) completeBases() []baseRef {
	return slices.DeleteFunc(slices.Clone(c.bases), func(b baseRef) bool { return !b.complete })
}

// stretch is a fully restorable part of a chain: complete bases and a gapless log after the first.
type stretch struct {
	*chain
	bases []baseRef
	log   []segmentRef
	last  uint64 // number of the last segment before the end or a gap
}

// stretches splits a chain at its gaps.
func (c *chain) stretches() (all []stretch) {
	for _, b := range c.completeBases() {
		if n := len(all); n > 0 && b.number <= all[n-1].last+1 {
			all[n-1].bases = append(all[n-1].bases, b)
			continue
		}
		s := stretch{chain: c, bases: []baseRef{b}, last: b.number - 1}
		for _, object := range c.segments {
			if object.number > s.last+1 {
				break
			}
			if object.number >= b.number {
				s.log, s.last = append(s.log, object), object.number
			}
		}
		all = append(all, s)
	}
	return all
}

// newestBase returns the newest readable manifest, or nil, and drops corrupt bases after it.
func (s *stretch) newestBase(ctx context.Context, store blobstore.Store) (*baseManifest, error) {
	for len(s.bases) > 0 {
		last := len(s.bases) - 1
		info, err := readBase(ctx, store, s.bases[last].folder)
		if !isBroken(err) {
			return info, err
		}
		s.bases = s.bases[:last]
	}
	return nil, nil
}

func newest(log []segmentRef) (last segmentRef) {
	for _, s := range log {
		if s.until >= last.until {
			last = s
		}
	}
	return last
}

// until returns the latest restorable time, which on an idle server may come from the base. lost
// means that later segments are missing.
func (s *stretch) until(base *baseManifest) (end int64, lost bool) {
	end = newest(s.log).until
	lost = len(s.segments) > 0 && s.segments[len(s.segments)-1].number > s.last
	before := lost // the missing segments predate the base's completion
	if base.Next != 0 {
		before = s.last+1 < base.Next
	}
	if !before {
		end = max(end, base.Until)
	}
	return max(end, s.bases[0].at), lost || before
}
