package test

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/internal/blobstore/buckettest"
)

// With simArchiveLocation, every node keeps only its newest segment, and the location has outages. Nodes
// move segments all the time, so the faults also strike during uploads, drops and copies.

const (
	simLocationOutage   = "outage of the archive location"
	simRestoredOnDemand = "restore on demand"

	// The steps between two new segments, and between two outages.
	simSegmentInterval = 4
	simOutageInterval  = 3
)

// useArchiveLocation configures a member of the cluster.
func (s *simulation) useArchiveLocation(config *Config) {
	if s.location == nil {
		s.location = buckettest.New(s.t)
	}

	config.Archive = ArchiveConfig{To: "s3://shop/archive", Bucket: Bucket{Endpoint: s.location.URL, PathStyle: true}, CacheBytes: 1}
}

// disturbArchive precedes a step's operation. During an outage, every node gets an attempt, whose effect
// the twin would not have if an unreadable record counted as absent.
func (s *simulation) disturbArchive(step simStep) {
	if s.stepsStarted%simSegmentInterval == 0 && s.episode == nil {
		s.endLag()
		s.archiveEarly()
	}

	if s.stepsStarted%simOutageInterval != 0 {
		return
	}

	s.coverage.CountFault(simLocationOutage)
	s.location.Fail(true)
	defer s.location.Fail(false)

	for _, n := range s.cluster.healthy() {
		s.sendAndForget(n, step.op)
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
