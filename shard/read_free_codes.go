package shard

import (
	"slices"
	"sort"
	"strconv"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// FreeCodes is a cursor over a campaign's unassigned codes in creation order. Codes behind it may
// become free again; see Shard.Reopened.
type FreeCodes struct {
	Campaign uint32
	// Shared includes used and reserved codes, for shared publications.
	Shared bool
	// Among filters by issue time; nil matches all.
	Among func(issued int64) bool
	// Special instead selects codes with an extra block, free or not.
	Special bool
	// Err is set if the last Find ended because it could not read a retired code. The next one retries.
	Err error

	issue, at uint32 // next position
}

// Span is the interval (After, Until] of issue times.
type Span struct {
	After int64 `json:"after"`
	Until int64 `json:"until"`
}

// Spans is a set of intervals.
type Spans []Span

// Has reports whether any span contains stamp.
func (s Spans) Has(stamp int64) bool {
	return slices.ContainsFunc(s, func(span Span) bool { return span.After < stamp && stamp <= span.Until })
}

// Lacks reports whether no span contains stamp.
func (s Spans) Lacks(stamp int64) bool { return !s.Has(stamp) }

// String returns a string that identifies the spans.
func (s Spans) String() (text string) {
	for _, span := range s {
		text += strconv.FormatInt(span.After, 10) + "-" + strconv.FormatInt(span.Until, 10) + " "
	}

	return text
}

// searchMax limits the codes and pages of issues that one Find reads.
const searchMax = 1 << 16

// Find appends candidates to dst, up to the given length. done means that the search has reached
// the newest code or has set f.Err; it can resume later. Apply makes the final decision.
func (f *FreeCodes) Find(s *Shard, dst []journal.CodePlace, limit int) (found []journal.CodePlace, done bool) {
	log := s.creationLog()
	f.Err = nil

	for scanned := 0; f.issue < log.Issues() && f.Err == nil; scanned++ {
		if scanned == searchMax {
			return dst, false
		}

		if !f.includes(log.Issue(f.issue)) {
			f.issue = log.SkipToCampaign(f.Campaign, f.issue+1)
			continue
		}

		if f.at == log.Codes() {
			break
		}

		switch code := f.inspect(s, &log, f.at); {
		case f.Err != nil:
		case code.issue < f.issue:
			f.skipEarlierIssues(s, &log)
		case code.issue > f.issue:
			f.issue++
		default:
			if code.isSelected {
				dst = append(dst, code.place)
			}

			f.at++

			if len(dst) == limit {
				return dst, false
			}
		}
	}

	return dst, true
}

type inspectedCode struct {
	place      journal.CodePlace
	issue      uint32
	isSelected bool
}

// inspect reads the code with a shard-wide ordinal, or sets f.Err.
func (f *FreeCodes) inspect(s *Shard, log *tables.CreationLog, ordinal uint32) (out inspectedCode) {
	err := s.withCreated(log, ordinal, func(code tables.Code) {
		out = inspectedCode{place: code.Place(), issue: code.Issue(), isSelected: f.selects(s, code)}
	})
	if err != nil {
		f.Err = err
	}

	return out
}

// skipEarlierIssues advances to the first code of the current issue or a later one. Codes are ordered by issue.
func (f *FreeCodes) skipEarlierIssues(s *Shard, log *tables.CreationLog) {
	skipped := sort.Search(int(log.Codes()-f.at), func(i int) bool { return f.inspect(s, log, f.at+uint32(i)).issue >= f.issue })

	if f.Err == nil {
		f.at += uint32(skipped)
	}
}

func (f *FreeCodes) includes(issue tables.Issue) bool {
	return issue.Campaign == f.Campaign && (f.Among == nil || f.Among(issue.Stamp))
}

func (f *FreeCodes) selects(s *Shard, code tables.Code) bool {
	if f.Special {
		return !code.IsDeleted() && code.HasExtra()
	}

	return s.isFree(code, f.Shared)
}

// CheckFree reports whether a code can be published: active, without a holder and, unless shared,
// unused and unreserved. An error wraps ErrUndecided.
func (s *Shard) CheckFree(p journal.CodePlace, shared bool) (isFree bool, err error) {
	err = s.withCodeAt(p, func(code tables.Code) { isFree = code.Exists() && s.isFree(code, shared) })
	return isFree, err
}

func (s *Shard) isFree(code tables.Code, shared bool) bool {
	isInUse := code.IsUsed() || s.tables.Reservations.Uses(code.Place()) > 0
	return code.IsUnassigned() && (shared || !isInUse)
}

// Reopened returns the sequence of the last change that may have freed a code of the campaign.
// Older searches may have skipped that code.
func (s *Shard) Reopened(campaign uint32) uint64 {
	defer s.tables.ViewShared().Close()
	return s.tables.Campaigns.Reopened(campaign)
}
