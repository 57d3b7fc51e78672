package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// FetchHistory copies segments, or their indexes, until this node has all that the sender of a snapshot
// has. Other peers supply those that the sender cannot. Completed segments survive an interruption.
func (n *Node) FetchHistory(ctx context.Context, g *core.ShardGroup, sender string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(n.Running, cancel)()

	for {
		copied, err := n.remote.fetchIndex(ctx, g, sender)
		if copied {
			continue
		}
		if err != nil && ctx.Err() == nil {
			n.Log.Warn("a peer could not supply the index of an archive segment, so its records are copied", "peer", sender, "error", err)
		}

		copied, err = n.fetchSegment(ctx, g, sender)
		if err == nil && !copied {
			return nil
		}

		if err != nil {
			err = n.fetchSegmentElsewhere(ctx, g, sender, err)
		}
		if err != nil {
			return fmt.Errorf("copy the history of shard %d after record %d: %w", g.Index, g.History.Durable(), err)
		}
	}
}

// fetchSegmentElsewhere copies the next segment from any peer but the one that failed.
func (n *Node) fetchSegmentElsewhere(ctx context.Context, g *core.ShardGroup, failed string, cause error) error {
	failures := cause
	for _, peer := range slices.DeleteFunc(n.Others(), func(peer string) bool { return peer == failed }) {
		copied, err := n.fetchSegment(ctx, g, peer)
		if err == nil && copied {
			n.Log.Warn("a peer could not supply an archive segment, so another did", "peer", failed, "error", cause)

			return nil
		}
		failures = errors.Join(failures, err)
	}

	return failures
}

// fetchSegment appends a peer's next segment to the history, if there is one.
func (n *Node) fetchSegment(ctx context.Context, g *core.ShardGroup, peer string) (copied bool, err error) {
	g.Writing.Lock()
	defer g.Writing.Unlock()

	before := g.History.Durable()
	err = n.download(ctx, g, peer, before, func(offer archive.Offer, records io.Reader) error {
		return g.History.Receive(records, offer, HistoryIndexer(n.Core, g.History))
	})
	if err != nil || g.History.Durable() == before {
		return false, err
	}

	n.Log.Info("copied a part of the history", "shard", g.Index, "from", peer, "up_to", g.History.Durable())

	return true, nil
}

// download passes a peer's records after a sequence, up to the end of their segment, to store. It
// does nothing if the peer has none.
func (n *Node) download(ctx context.Context, g *core.ShardGroup, peer string, after uint64, store func(archive.Offer, io.Reader) error) error {
	fetch := func(w io.Writer) error {
		return n.fetchUnlessSilent(ctx, peer, core.RPCHistory, historyRequest(g, after), w)
	}

	return receiveOffer(fetch, func(offer archive.Offer, records io.Reader) error {
		if offer.Last <= after {
			return nil
		}

		if _, err := n.Disk.Space.Ask(offer.Bytes + offer.Bytes/4); err != nil {
			return err // the extra quarter is for indexes
		}

		if err := store(offer, records); err != nil {
			return fmt.Errorf("records of node %s: %w", peer, err)
		}

		return nil
	})
}

// peerSilenceMax is how long a transfer may make no progress before another peer is tried.
const peerSilenceMax = 15 * time.Second

func (n *Node) fetchUnlessSilent(ctx context.Context, peer string, kind uint8, request []byte, w io.Writer) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	silence := time.AfterFunc(peerSilenceMax, func() { cancel(fmt.Errorf("node %s sent nothing for %s", peer, peerSilenceMax)) })
	defer silence.Stop()

	if err := n.Host.Fetch(ctx, peer, kind, request, &progressWriter{w, silence}); err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}

	return nil
}

// progressWriter restarts a timer after each write.
type progressWriter struct {
	to      io.Writer
	silence *time.Timer
}

func (w *progressWriter) Write(b []byte) (int, error) {
	w.silence.Stop()
	defer w.silence.Reset(peerSilenceMax)

	return w.to.Write(b)
}

// receiveOffer streams the output of send to receive.
func receiveOffer(send func(io.Writer) error, receive func(archive.Offer, io.Reader) error) error {
	return pipe(send, func(r io.Reader) error {
		offer, err := archive.ReadOffer(r)
		if err != nil {
			return err
		}

		return receive(offer, r)
	})
}

// pipe streams the output of send to receive, and aborts it when receive returns.
func pipe(send func(io.Writer) error, receive func(io.Reader) error) error {
	r, w := io.Pipe()
	sent := make(chan struct{})
	go func() {
		defer close(sent)
		w.CloseWithError(send(w))
	}()

	err := errors.Join(receive(r), r.Close())
	<-sent

	return err
}

// peerRepairer rebuilds segments from the other nodes, which may run any version.
func (n *Node) peerRepairer(ctx context.Context, g *core.ShardGroup) *archive.Repairer {
	repairer := &archive.Repairer{Index: recordIndexer(n.Core)}
	for _, peer := range n.Others() {
		repairer.Sources = append(repairer.Sources, func(after uint64, visit func(uint64, []byte) error) error {
			return n.download(ctx, g, peer, after, func(offer archive.Offer, records io.Reader) error {
				return offer.Records(records, after, visit)
			})
		})
	}

	return repairer
}

// SendHistory serves download. While this node repairs its own archive at startup, it sends from the
// intact files, so that nodes with different damage do not wait for each other.
func (n *Node) SendHistory(ctx context.Context, peer string, request []byte, w io.Writer) error {
	g, after, err := n.decodeHistoryRequest(request)
	if err != nil {
		return err
	}

	w, done := n.Host.Slowly(ctx, peer, "the history of "+g.Name(), w)
	defer done()

	if isOpen := int(n.openArchives.Load()) > g.Index; !isOpen {
		files := archive.Directory{FS: n.FS, Dir: archiveDir(n.FS, n.Settings.Dir, g)}

		return files.Send(w, after)
	}

	return g.History.Send(w, after)
}
