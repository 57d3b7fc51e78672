package archive

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A node can adopt a peer's segment as a remote one, by copying only its index:
//
//	Offer | the index file

// SendIndex writes the index of the segment that starts right after a sequence. The offer is empty if
// there is no such segment, or if accept rejects it.
func (s *Store) SendIndex(w io.Writer, after uint64, accept func(Info) bool) error {
	all, done, err := s.beginRead()
	if err != nil {
		return err
	}
	defer done()

	g := segmentWith(all, after+1)
	if g == nil || g.first != after+1 || !accept(g.info()) {
		_, err := w.Write(new(Offer).encode())

		return err
	}

	offer := Offer{Last: g.last, Chain: g.chain, Bytes: g.indexBytes()}
	start := bytes.NewReader(appendIndexPreamble(offer.encode(), g.object))
	_, err = io.CopyBuffer(struct{ io.Writer }{w}, struct{ io.Reader }{io.MultiReader(start, g.indexStream())}, make([]byte, writeBytes))

	return err
}

// ReceiveIndex adds the remote segment that follows an offer of SendIndex for the records after Durable.
// It must not run concurrently with Write. On error the store is unchanged.
func (s *Store) ReceiveIndex(r io.Reader, o Offer) error {
	end := s.Durable()
	if err := s.removeUnpublished(end); err != nil {
		return err
	}

	fsys, dir, name := s.cfg.FS, s.cfg.Dir, segmentName(end+1, o.Last)
	if err := writeFile(fsys, fsys.PathJoin(dir, unfinishedName), r); err != nil {
		return err
	}

	if err := verifyIndexFile(newFileCache(fsys, dir), name, unfinishedName); err != nil {
		return errors.Join(err, fsys.Remove(fsys.PathJoin(dir, unfinishedName)))
	}

	if err := fsys.Rename(fsys.PathJoin(dir, unfinishedName), fsys.PathJoin(dir, indexName(name))); err != nil {
		return err
	}

	if err := s.install(name); err != nil {
		return errors.Join(err, durable.Remove(fsys, dir, indexName(name)))
	}

	return nil
}

// VerifyIndex reads every local byte of a remote segment.
func (s *Store) VerifyIndex(name string) error {
	return verifyIndexFile(newFileCache(s.cfg.FS, s.cfg.Dir), name, indexName(name))
}

// verifyIndexFile closes files.
func verifyIndexFile(files *fileCache, name, stored string) error {
	g, err := openStored(files, name, stored, true)
	if err == nil {
		err = g.verifyIndex()
	}

	return errors.Join(err, files.close())
}

// AppendRecords appends an Offer and about the given bytes of the records after a sequence, for
// ReadRecords. It serves a peer's Remote.Records, and so never calls this store's.
func (s *Store) AppendRecords(dst []byte, after uint64, bytes int) (out []byte, err error) {
	err = s.read(func(all []*segment) error {
		g := segmentWith(all, after+1)
		if g == nil {
			return fmt.Errorf("%w: %d", ErrNotFound, after+1)
		}

		if _, isRelayed := g.records.(*remoteRecords); isRelayed {
			return unavailable(fmt.Errorf("this node has no copy of segment %s", g.name))
		}

		out, err = g.appendRecords(dst, after, bytes)

		return s.observe(g, err)
	})

	return out, err
}

func (g *segment) appendRecords(dst []byte, after uint64, bytes int) ([]byte, error) {
	cursor, _, err := g.records.from(after + 1)
	if err != nil {
		return nil, err
	}

	var frames []byte

	last := after
	for ; last < g.last && len(frames) < bytes; last++ {
		record, err := cursor.next()
		if err != nil {
			return nil, err
		}

		frames = appendFrame(frames, last+1, record)
	}

	offer := Offer{Last: last, Bytes: int64(len(frames))}

	return append(append(dst, offer.encode()...), frames...), nil
}

// ReadRecords verifies and visits the output of AppendRecords.
func ReadRecords(b []byte, after uint64, visit func(seq uint64, record []byte) error) error {
	r := bytes.NewReader(b)

	offer, err := ReadOffer(r)
	if err != nil {
		return err
	}

	return visitRecords(newCursor(plain, bufio.NewReader(r), after+1), after+1, offer.Last, visit)
}
