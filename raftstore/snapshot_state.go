package raftstore

import "io"

// SnapshotState returns the machine's state in a snapshot file. Each block is verified as it is read.
func SnapshotState(file io.Reader) (io.Reader, error) {
	_, body, err := openSnapshot(file)
	if err != nil {
		return nil, err
	}

	return body, nil
}
