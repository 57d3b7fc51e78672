package node

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// These RPCs serve the remote segments of peers. Each request is a historyRequest and a number.

// peerRecordsBytesMax bounds the response to RPCRecords, apart from its last record.
const peerRecordsBytesMax = 1 << 20

func remoteRequest(g *core.ShardGroup, seq, argument uint64) []byte {
	return binary.LittleEndian.AppendUint64(historyRequest(g, seq), argument)
}

func (n *Node) decodeRemoteRequest(request []byte) (g *core.ShardGroup, seq, argument uint64, err error) {
	at := len(request) - 8
	if at < 0 {
		return nil, 0, 0, errors.New("invalid history request")
	}

	g, seq, err = n.decodeHistoryRequest(request[:at])

	return g, seq, binary.LittleEndian.Uint64(request[at:]), err
}

func (r *remoteArchive) registerRPCs() {
	r.node.Host.HandleFetch(core.RPCSegmentIndex, r.sendIndex)
	r.node.Host.HandleFetch(core.RPCSegmentFile, r.sendFile)
	r.node.Host.Handle(core.RPCRecords, r.sendRecords)
}

// peers lists the other nodes, starting with the last useful one, so that a node that is down delays few
// reads.
func (r *remoteArchive) peers() []string {
	all := r.node.Others()
	if last := r.lastPeer.Load(); last != nil {
		if i := slices.Index(all, *last); i > 0 {
			all[0], all[i] = all[i], all[0]
		}
	}

	return all
}

// fromAnyPeer calls try for each peer until one succeeds.
func (r *remoteArchive) fromAnyPeer(try func(peer string) error) error {
	failures := errors.New("no other node has supplied it")

	for _, peer := range r.peers() {
		err := try(peer)
		if err == nil {
			r.lastPeer.Store(&peer)

			return nil
		}

		failures = errors.Join(failures, err)
	}

	return failures
}

// askPeers is archive.Remote.Records.
func (r *remoteArchive) askPeers(g *core.ShardGroup, after uint64, bytes int, visit func(uint64, []byte) error) error {
	return r.fromAnyPeer(func(peer string) error {
		ctx, cancel := context.WithTimeout(r.node.Running, remoteReadTimeout)
		defer cancel()

		response, err := r.node.Host.Ask(ctx, peer, core.RPCRecords, remoteRequest(g, after, uint64(bytes)))
		if err != nil {
			return err
		}

		return archive.ReadRecords(response, after, visit)
	})
}

func (r *remoteArchive) sendRecords(_ context.Context, _ string, request []byte) ([]byte, error) {
	g, after, bytes, err := r.node.decodeRemoteRequest(request)
	if err != nil {
		return nil, err
	}

	if err := g.CompleteHistory(); err != nil {
		return nil, err
	}

	return g.History.AppendRecords(nil, after, int(min(bytes, peerRecordsBytesMax)))
}

// fetchIndex appends the next segment of a snapshot's sender as a remote one, if the sender allows it.
func (r *remoteArchive) fetchIndex(ctx context.Context, g *core.ShardGroup, sender string) (copied bool, err error) {
	g.Writing.Lock()
	defer g.Writing.Unlock()

	after, hasLocation := g.History.Durable(), uint64(0)
	if r.location != nil {
		hasLocation = 1
	}

	fetch := func(w io.Writer) error {
		return r.node.fetchUnlessSilent(ctx, sender, core.RPCSegmentIndex, remoteRequest(g, after, hasLocation), w)
	}

	err = receiveOffer(fetch, func(offer archive.Offer, index io.Reader) error {
		if offer.Last <= after {
			return nil
		}

		if _, err := r.node.Disk.Space.Ask(offer.Bytes); err != nil {
			return err
		}

		return g.History.ReceiveIndex(index, offer)
	})
	if err != nil || g.History.Durable() == after {
		return false, err
	}

	r.expireListing()

	return true, nil
}

// sendIndex serves fetchIndex. A voter must stay complete, so it gets the index only of a segment that it
// can read from the archive location. The newest segment is always copied whole, for a restart to read.
func (r *remoteArchive) sendIndex(ctx context.Context, peer string, request []byte, w io.Writer) error {
	g, after, hasLocation, err := r.node.decodeRemoteRequest(request)
	if err != nil {
		return err
	}

	member, isMember := MemberIn(g.Log, peer)
	isLearner := isMember && !member.Voter
	archived, _ := g.State.Archived()

	w, done := r.node.Host.Slowly(ctx, peer, "the history of "+g.Name(), w)
	defer done()

	return g.History.SendIndex(w, after, func(s archive.Info) bool {
		isOld := s.Last <= archived && s.Last < g.History.Durable()

		return isOld && (isLearner || hasLocation != 0 && r.isInLocation(&s))
	})
}

// fillFromPeer copies the file of a remote segment from a peer that has one with the same boundaries.
func (r *remoteArchive) fillFromPeer(ctx context.Context, g *core.ShardGroup, s *archive.Info, peer string) error {
	fetch := func(w io.Writer) error {
		return r.node.fetchUnlessSilent(ctx, peer, core.RPCSegmentFile, remoteRequest(g, s.First, s.Last), w)
	}

	return pipe(fetch, func(file io.Reader) error { return g.History.Fill(s.Name, file) })
}

func (r *remoteArchive) sendFile(ctx context.Context, peer string, request []byte, w io.Writer) error {
	g, first, last, err := r.node.decodeRemoteRequest(request)
	if err != nil {
		return err
	}

	s, exists := g.History.SegmentWith(first)
	if isReadable := !s.Remote || r.isInLocation(&s); !exists || !isReadable || s.First != first || s.Last != last {
		return fmt.Errorf("it has no segment of records %d to %d", first, last)
	}

	file, err := g.History.OpenSegment(s.Name)
	if err != nil {
		return err
	}

	w, done := r.node.Host.Slowly(ctx, peer, "the history of "+g.Name(), w)
	defer done()

	_, err = io.CopyBuffer(struct{ io.Writer }{w}, struct{ io.Reader }{file}, make([]byte, copyBytes))

	return errors.Join(err, file.Close())
}
