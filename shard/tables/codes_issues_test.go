package tables

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"testing"
)

func pageOfIssues(fill func(i int, row *issueRow)) (rows []byte) {
	for i := range issuePageRows {
		var row issueRow
		fill(i, &row)
		rows = append(rows, row[:]...)
	}

	return rows
}

func TestPackingIssuesLosesNothing(t *testing.T) {
	t.Parallel()

	rng := rand.New(rand.NewPCG(1, 2))

	for width := range 65 {
		rows := pageOfIssues(func(i int, row *issueRow) {
			row[0], row[7], row[26] = byte(rng.IntN(1+4*width)), byte(width), byte(rng.IntN(2))
			row.setStamp(start - int64(i) + int64(rng.Uint64()>>(64-width)))
			row.setSeq(uint64(3*i) + rng.Uint64()>>width)
		})

		packed := packIssues(rows)
		if !packed.isValid() || len(packed) > packedIssuesBytesMax {
			t.Fatalf("width %d: the page of %d bytes is invalid", width, len(packed))
		}

		for i := range uint32(issuePageRows) {
			equal(t, "row", packed.at(i), issueRow(rows[i*issueRowBytes:]))
		}

		for size := range len(packed) {
			if packed[:size].isValid() {
				t.Fatalf("width %d: %d of %d bytes are valid", width, size, len(packed))
			}
		}
	}
}

func TestPackedIssuesAreFrozen(t *testing.T) {
	t.Parallel()

	rows := pageOfIssues(func(i int, row *issueRow) {
		row[0], row[4], row[24] = 7, 1, 3
		row.setStamp(1000 + int64(i/128))
		row.setSeq(uint64(5 + 2*i))
	})

	const (
		stamps    = "e803000000000000" + "0000000000000000" + "01" + "00000000000000000000000000000000ffffffffffffffffffffffffffffffff"
		seqs      = "0500000000000000" + "fe01000000000000" + "00"
		positions = "0000000000000000" + "0000000000000000" + "00"
		origins   = "070000000100000003000000"
	)

	equal(t, "page", hex.EncodeToString(packIssues(rows)), stamps+seqs+positions+origins)
}

func TestPackedIssuesInSnapshots(t *testing.T) {
	t.Parallel()

	s := newSet(t)

	var want []issueRow

	for i := range uint32(2*issuePageRows + 5) {
		s.Clock.Set(start + int64(i*i))
		addCrowded(s, 1)
		want = append(want, s.Codes.issueAt(i))
	}

	retireCrowded(s, []uint32{0})
	s.Codes.PackIssues()
	s.Tx.Commit()

	before := imageOf(t, s)
	open := s.Snapshot()

	s.Codes.PackIssues()
	for range issuePageRows { // these would reuse the page if it were freed
		addCrowded(s, 1)
	}
	s.Tx.Commit()

	var written bytes.Buffer
	if _, err := open.WriteTo(&written); err != nil || !bytes.Equal(written.Bytes(), before) {
		t.Errorf("the snapshot shows later changes: %v", err)
	}

	open.Release()

	for _, other := range andRestored(t, s) {
		equal(t, "budget", other.Codes.size(), s.Codes.size())

		for i, row := range want {
			equal(t, "issue", other.Codes.issueAt(uint32(i)), row)
		}
	}
}

func TestSkipToCampaign(t *testing.T) {
	t.Parallel()

	const issues, packedMatch, plainMatch = 2*issuePageRows + 10, issuePageRows + 7, 2*issuePageRows + 3

	s := newSet(t)

	for i := range issues {
		campaign := uint32(1)
		if i == packedMatch || i == plainMatch {
			campaign = 2
		}

		s.Codes.AddIssue(1, campaign, textRules)
	}

	s.Codes.PackIssues()
	s.Codes.PackIssues()
	s.Tx.Commit()

	log := s.Codes.CreationLog()

	for from, want := range map[uint32]uint32{
		1: issuePageRows, issuePageRows: packedMatch, packedMatch: packedMatch, packedMatch + 1: 2 * issuePageRows,
		2 * issuePageRows: plainMatch, plainMatch + 1: issues, issues: issues,
	} {
		equal(t, fmt.Sprint("from issue ", from), log.SkipToCampaign(2, from), want)
	}
}
