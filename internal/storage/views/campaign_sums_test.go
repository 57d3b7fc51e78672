package views

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/journal"
)

// checkCampaignSums compares both queries with Spans, which reads one campaign without skipping blocks.
func checkCampaignSums(t rapid.TB, v *Views, project, campaigns uint32, from, until int64) {
	visited := map[uint32]Bucket{}
	if _, _, err := v.EachCampaign(project, from, until, func(campaign uint32, sum *Bucket) { visited[campaign] = *sum }); err != nil {
		t.Fatal(err)
	}

	var ordinals []uint32
	for campaign := range campaigns {
		ordinals = append(ordinals, campaign+1)
	}
	_, each, _, err := v.ByCampaign(project, ordinals, from, until)
	if err != nil {
		t.Fatal(err)
	}

	for i, campaign := range ordinals {
		spans, _, err := v.Spans(project, campaign, []int64{from, until})
		if err != nil {
			t.Fatal(err)
		}

		want := spans[0]
		want.Start = 0
		if visited[campaign] != want || each[i] != want {
			t.Fatalf("campaign %d: EachCampaign = %+v, ByCampaign = %+v, want %+v", campaign, visited[campaign], each[i], want)
		}
	}
}

const (
	weekMillis      = 7 * 24 * 60 * minuteMillis
	historyStart    = 2800 * weekMillis
	usesPerCampaign = 5
)

// openHistory stores tables with weeks of campaigns that run for one week each. A few uses belong to
// the first campaigns, like late returns.
func openHistory(t testing.TB, weeks, campaignsPerWeek uint64) *Views {
	usesPerWeek := campaignsPerWeek * usesPerCampaign

	src := &madeJournal{record: func(seq uint64, rec *journal.Record) {
		hotRecord(seq, rec)
		rec.Stamp = historyStart + int64(seq*weekMillis/usesPerWeek)
		rec.Campaign = uint32(1 + seq/usesPerWeek*campaignsPerWeek + seq%campaignsPerWeek)
		if seq%97 == 0 {
			rec.Campaign = uint32(1 + seq%3)
		}
	}}

	v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{src}, Exit: func(_ int, reason string) { t.Error(reason) }})
	must(t, err)
	t.Cleanup(func() { must(t, v.Close()) })

	for range weeks {
		last := src.last.Add(usesPerWeek)
		v.Notify(0)
		must(t, v.WaitFor(t.Context(), 0, last))
		must(t, v.db.Flush())
	}

	return v
}

func TestCampaignSumsAcrossTables(t *testing.T) {
	t.Parallel()

	const weeks, campaignsPerWeek = 6, 80
	v := openHistory(t, weeks, campaignsPerWeek)

	check := func() {
		for from := int64(historyStart); from <= historyStart+weeks*weekMillis; from += 3 * weekMillis / 2 {
			checkCampaignSums(t, v, 1, weeks*campaignsPerWeek+1, from, from+weekMillis)
		}
	}

	check()
	must(t, v.db.Compact(t.Context(), []byte{keyMinute}, []byte{keyMinute + 1}, false))
	check()
}

func BenchmarkMonthOfCampaignsInThirdYear(b *testing.B) {
	const weeks = 156
	v := openHistory(b, weeks, 2000)

	for b.Loop() {
		_, _, err := v.EachCampaign(1, historyStart+(weeks-4)*weekMillis, historyStart+weeks*weekMillis, func(uint32, *Bucket) {})
		must(b, err)
	}
}
