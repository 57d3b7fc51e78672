package server

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

// addressList is a comma-separated list of host:port.
type addressList []string

// UnmarshalText parses the list, which may be empty.
func (l *addressList) UnmarshalText(text []byte) error {
	*l = nil
	for _, entry := range strings.Split(string(text), ",") {
		if entry = strings.TrimSpace(entry); entry == "" {
			continue
		}
		if _, _, err := net.SplitHostPort(entry); err != nil {
			return fmt.Errorf("%q is not of the form host:port", entry)
		}
		*l = append(*l, entry)
	}
	return nil
}

func (l addressList) String() string { return strings.Join(l, ",") }

// An election takes some round trips, and clients wait ten seconds for a leader.
const (
	electionTimeoutMin = 50 * time.Millisecond
	electionTimeoutMax = 5 * time.Second
)

func (s *Settings) checkCluster() error {
	if s.ClusterAddr == "" {
		others := []string{s.NodeID, s.Advertise, s.Join.String(), s.ClusterCA, s.ClusterCert, s.ClusterKey}
		if s.ClusterInsecure || s.NoVote || slices.ContainsFunc(others, func(v string) bool { return v != "" }) {
			return errors.New("--cluster-addr is missing: the other cluster settings require it")
		}
		return nil
	}
	var errs []error
	if s.NodeID == "" {
		errs = append(errs, errors.New("--cluster-addr needs --node-id, a unique node name"))
	}
	if s.NoVote && len(s.Join) == 0 {
		errs = append(errs, errors.New("--no-vote needs --join: a non-voting node cannot bootstrap a cluster"))
	}
	if given := s.ClusterCA != ""; given != (s.ClusterCert != "") || given != (s.ClusterKey != "") {
		errs = append(errs, errors.New("--cluster-ca, --cluster-cert and --cluster-key must be set together"))
	}
	if s.ElectionTimeout < electionTimeoutMin || s.ElectionTimeout > electionTimeoutMax {
		errs = append(errs, fmt.Errorf("--election-timeout must be between %v and %v", electionTimeoutMin, electionTimeoutMax))
	}
	return errors.Join(errs...)
}

// cluster returns nil for a standalone server.
func (s *Settings) cluster() *engine.Cluster {
	if s.ClusterAddr == "" {
		return nil
	}
	return &engine.Cluster{
		Name: s.NodeID, Listen: s.ClusterAddr, Advertise: s.Advertise, Join: s.Join, NoVote: s.NoVote,
		Certificate: s.ClusterCert, Key: s.ClusterKey, Authority: s.ClusterCA, Insecure: s.ClusterInsecure,
	}
}

// heartbeatTimeout returns 0 for a standalone server, which needs no failure detection.
func (s *Settings) heartbeatTimeout() time.Duration {
	if s.ClusterAddr == "" {
		return 0
	}
	return s.ElectionTimeout
}
