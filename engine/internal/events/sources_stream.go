package events

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A command without an ID is deduplicated by its stream's identity and its position. Brokers can
// change the identity of an existing stream, so the command is also looked up under the source's
// earlier identities. A match in position and content is either the same message or an identical
// one in a recreated stream. Only an operator can tell, so the source pauses. See ADR 0030.

// streamsMax limits the identities kept per source. Each costs one lookup per command without an ID.
const streamsMax = 16

// Values of wire.SourcePut.ResumeAs.
const (
	resumeSameStream = "same_stream"
	resumeNewStream  = "new_stream"
)

const errStreamChanged = stoppedError("the stream's identity changed, and it contains commands without an ID that may already have been applied. " +
	"Update the source with resume_as: " + resumeSameStream + " skips them, " + resumeNewStream + " applies them")

// streamDecision is an operator's response to errStreamChanged. It lapses when sourceState.Streams changes.
type streamDecision struct {
	Streams []string `json:"streams"`
	As      string   `json:"as"`
}

// dedupPolicy is how a source treats commands without an ID.
type dedupPolicy struct {
	isReviewed bool     // an operator retries the command
	streams    []string // the identities under which a command may have been applied
	sameStream bool     // an operator has confirmed that they are one stream
}

func (b *sourceBody) policy(state *sourceState) dedupPolicy {
	p := dedupPolicy{streams: state.Streams}
	if len(p.streams) > 0 && b.Resume != nil && slices.Equal(b.Resume.Streams, p.streams) {
		p.sameStream = b.Resume.As == resumeSameStream
		if b.Resume.As == resumeNewStream {
			p.streams = p.streams[:1]
		}
	}
	return p
}

// trackStream makes a stream's identity durable before any command is applied under it.
func (l *sourceWorker) trackStream(ctx context.Context, stream string) error {
	before := l.state.Streams
	if stream == "" || len(before) > 0 && before[0] == stream {
		return nil
	}
	earlier := l.body.policy(l.state).streams
	if len(earlier) == 0 { // v1.2.0 stores only the position
		earlier = []string{queues.StreamOf(l.state.Place)}
	}
	l.state.Streams = []string{stream}
	for _, other := range earlier {
		if other != "" && other != stream && len(l.state.Streams) < streamsMax {
			l.state.Streams = append(l.state.Streams, other)
		}
	}
	if err := l.save(ctx); err != nil {
		l.state.Streams = before
		return fmt.Errorf("store the stream's identity: %w", err)
	}
	return nil
}

// appliedInOtherStream reports whether a command with m's position and content was applied under
// another of the given identities.
func (e *Events) appliedInOtherStream(c *core.Call, m *inMessage, streams []string) (bool, error) {
	place, ok := strings.CutPrefix(m.dedupKey, dedupByPosition)
	if !ok {
		return false, nil
	}
	own := queues.StreamOf(place)
	for _, stream := range streams {
		if stream == own {
			continue
		}
		alias := e.core.MessageOf(c.Caller.Project, dedupByPosition+stream+place[len(own):], m.content)
		var rec journal.Record
		found, err := e.domain.FindMessage(c, alias, &rec)
		if err != nil || found && rec.Fingerprint == alias.Fingerprint {
			return found, err
		}
	}
	return false, nil
}

// messageGap is the dead letter type and the metric outcome for a gap.
const messageGap = "gap"

// reportGaps records each gap as a dead letter, which stays visible until an operator drops it.
func (l *sourceWorker) reportGaps(ctx context.Context) error {
	c := core.SystemCall(l.d.Project)
	for _, gap := range l.from.TakeGaps() {
		m := &inMessage{dedupKey: dedupByGap + queues.StreamOf(l.state.Place) + " " + gap, command: wire.Command{Type: messageGap}}
		cause := fmt.Errorf("the stream removed unread messages (%s). Resend any commands among them, and check the stream's retention limits and replication", gap)
		outcome, err := l.e.storeDeadLetter(ctx, &c, l.d, m, cause)
		if err != nil {
			return err
		}
		if outcome == messageDead {
			l.count(messageGap)
			l.e.core.Log.Warn("stream removed unread messages", "source", l.d.ID, "range", gap)
		}
	}
	return nil
}
