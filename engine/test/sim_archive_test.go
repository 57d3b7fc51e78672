package test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

// With simArchiveLocation, every node keeps only its newest segment, and the location has outages. Nodes
// move segments all the time, so the faults also strike during uploads, drops and copies.

const (
	simLocationOutage   = "outage of the archive location"
	simRestoredOnDemand = "restore on demand"

	// The steps between two new segments, and between two outages.
	simSegmentInterval = 4
	simOutageInterval  = 3

	simOutageCode = "OUTAGE"
)

// useArchiveLocation configures a member of the cluster.
func (s *simulation) useArchiveLocation(config *Config) {
	if s.location == nil {
		s.location = buckettest.New(s.t)
	}

	config.Archive = ArchiveConfig{To: "s3://shop/archive", Bucket: Bucket{Endpoint: s.location.URL, PathStyle: true}, CacheBytes: 1}
}

// disturbArchive precedes a step's operation. During an outage, every node gets an attempt, whose effect
// the twin would not have if an unreadable record counted as absent. New orders must then sell,
// even on a node whose views that attempt has stalled.
func (s *simulation) disturbArchive(step simStep) {
	if s.stepsStarted%simSegmentInterval == 0 && s.episode == nil {
		s.endLag()
		s.archiveEarly()
	}

	if s.stepsStarted%simOutageInterval != 0 {
		return
	}

	// A node that is still rebuilding its views needs the location for that.
	isCatchingUp := func(n *simNode) bool { return n.checkReady() != nil }
	sellers := slices.DeleteFunc(s.cluster.healthy(), isCatchingUp)

	s.coverage.CountFault(simLocationOutage)
	s.location.Fail(true)
	defer s.location.Fail(false)

	for _, n := range s.cluster.healthy() {
		s.sendAndForget(n, step.op)
	}

	for _, n := range sellers {
		s.sellNewOrder(n)
	}
}

// createOutageCode creates the code of the orders that are sold during outages.
func (s *simulation) createOutageCode() {
	const body = `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`

	s.performOn(s.cluster.nodes[0], shopsim.Request{Method: http.MethodPost, Path: "/v1/vouchers/" + simOutageCode, Body: body, Key: simOutageCode})
}

// sellNewOrder requires that a node redeems for a paid order, and writes another.
func (s *simulation) sellNewOrder(n *simNode) {
	const (
		order      = `{"source_id":%q,"amount":1000,"status":"PAID"}`
		redemption = `{"options":{"automatic_promotions":false},"redeemables":[{"object":"voucher","id":%q}],"order":` + order + `}`
	)

	defer func(activity string) { s.activity = activity }(s.activity)
	s.activity += "\nnew order on " + n.id + " during an " + simLocationOutage

	redeemed := fmt.Sprintf("outage-%d-%s", s.stepsStarted, n.id)
	written := redeemed + "-written"

	s.performOn(n, shopsim.Request{Method: http.MethodPost, Path: "/v1/redemptions", Body: fmt.Sprintf(redemption, simOutageCode, redeemed), Key: redeemed})
	s.performOn(n, shopsim.Request{Method: http.MethodPost, Path: "/v1/orders", Body: fmt.Sprintf(order, written), Key: written})
}

// performOn requires that a request succeeds on one node of the cluster, and repeats it on the twin.
func (s *simulation) performOn(n *simNode, request shopsim.Request) {
	for _, n := range []*simNode{n, s.twin.nodes[0]} {
		var response shopsim.Response

		s.eventually(func() (err error) {
			response, err = n.send(n.process.Load(), request)

			return err
		})

		if !response.Succeeded() {
			s.must(fmt.Errorf("%s returned %s for %s", n.id, response, request))
		}
	}
}

// startMoves has every node move its segments now, so that a fault can interrupt that.
func (s *simulation) startMoves() {
	for _, n := range s.cluster.nodes {
		if p := n.process.Load(); p != nil {
			p.node.WakePlacement()
		}
	}
}

// checkArchiveBounded requires that every node ends with only its newest segment, so that the audits
// which follow read from the location.
func (s *simulation) checkArchiveBounded() {
	s.activity = "placement of the archive"
	s.archiveEarly()

	for _, n := range s.cluster.nodes {
		s.eventually(func() error { return placeAll(s.t.Context(), s.processOf(n)) })
	}
}

func placeAll(ctx context.Context, p *simProcess) error {
	if err := p.node.PlaceArchive(ctx); err != nil {
		return err
	}

	segments := p.core.Shards[0].History.Segments()
	for _, segment := range segments[:max(0, len(segments)-1)] {
		if segment.Object == "" {
			return errors.New("an old segment is not in the location: " + segment.Name)
		}
	}

	return nil
}
