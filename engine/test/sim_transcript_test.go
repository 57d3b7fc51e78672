//go:build transcript

package test

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// tools/scripts/compare-shops.sh compares these transcripts with those of other revisions, so keep their format.

var simTranscripts = flag.String("sim.transcripts", "", "directory for the files of TestTranscripts")

// TestTranscripts writes the responses and journal records of the accountant's shops. It does not report
// the accountant's findings, because an older revision may have known faults.
func TestTranscripts(t *testing.T) {
	if *simTranscripts == "" {
		t.Fatal("-sim.transcripts is missing; run tools/scripts/compare-shops.sh")
	}

	for i := range *simSeeds {
		seed := *simSeed + i

		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			transcribeShop(t, seed)
		})
	}
}

func transcribeShop(t *testing.T, seed uint64) {
	workload := shopsim.GenerateOrders(seed, ordersPerShop)
	s := &simulation{t: t, plan: simPlan{seed: seed, workload: workload}, clock: clock.NewFakeMilli(shopsim.Epoch)}
	defer s.stopMachines()

	s.startTwin()

	process := s.processOf(s.twin.nodes[0])
	process.api.HTTP.Transport = transcriptTransport{new(http.Transport), process}

	transcript := &shopsim.Transcript{Server: auditedTwin{s}}
	accountant := shopsim.NewAccountant(workload, transcript)

	for _, step := range slices.Concat(workload.Setup, workload.Traffic, workload.Closing) {
		for _, op := range append([]shopsim.Operation{step}, step.Extras...) {
			s.advance(op.Delay, s.twin)
			accountant.Perform(op)
		}
	}

	accountant.Close()
	transcript.ReportChanges()

	responses, err := transcript.Text()
	s.must(err)

	name := filepath.Join(*simTranscripts, fmt.Sprint(seed))
	s.must(os.WriteFile(name+".responses", responses, 0o600))
	s.must(os.WriteFile(name+".records", s.journalText(process), 0o600))
}

// transcriptTransport awaits the views before each request, and asks for shopper messages.
type transcriptTransport struct {
	*http.Transport
	process *simProcess
}

func (t transcriptTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if err := t.process.customers.AwaitViews(request.Context()); err != nil {
		return nil, err
	}

	request = request.Clone(request.Context())
	request.Header.Set("Accept-Language", "en")

	return t.Transport.RoundTrip(request)
}

// journalText returns a line for each record, and one for each field of its decrypted details.
func (s *simulation) journalText(process *simProcess) (text []byte) {
	group := process.core.Shards[0]

	for seq := range group.State.LastSeq() {
		var rec journal.Record
		_, err := domain.Record(group, seq+1, &rec)
		s.must(err)

		if hasRandomKey := rec.Flags&journal.RecordMinted != 0; hasRandomKey {
			rec.Key = coupon.Hash{}
		}

		details := rec.Details
		rec.Details = nil
		text = fmt.Appendf(text, "%+v\n", rec)

		journal.AnyField(details, func(tag journal.Tag, _ []byte, _ bool) bool {
			text = fmt.Appendf(text, "\t%d %+q\n", tag, journal.DetailOf(details, tag))

			return false
		})
	}

	return text
}
