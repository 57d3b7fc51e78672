package network

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Certificates names the PEM files for mutual TLS. One certificate authority signs for all nodes,
// and each certificate must include the URI scrip://CLUSTER/NAME. The files are reloaded at every
// handshake, so rotation needs no restart.
type Certificates struct {
	Certificate string
	Key         string
	Authority   string
}

// certLoader reloads certificates, falling back to the last readable set while the files are being
// replaced.
type certLoader struct {
	files Certificates
	warn  func(error)

	mu    sync.Mutex // guards the fields below
	cert  *tls.Certificate
	roots *x509.CertPool
}

func newCertLoader(files Certificates, warn func(error)) (*certLoader, error) {
	k := &certLoader{files: files, warn: warn}
	cert, roots, err := files.read()
	if err != nil {
		return nil, err
	}
	k.cert, k.roots = cert, roots
	return k, nil
}

func (c Certificates) read() (*tls.Certificate, *x509.CertPool, error) {
	cert, err := tls.LoadX509KeyPair(c.Certificate, c.Key)
	if err != nil {
		return nil, nil, fmt.Errorf("read certificate: %w", err)
	}
	pem, err := os.ReadFile(c.Authority)
	if err != nil {
		return nil, nil, fmt.Errorf("read CA: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(pem) {
		return nil, nil, fmt.Errorf("read CA: %s has no certificate", c.Authority)
	}
	chain := make([]*x509.Certificate, len(cert.Certificate))
	for i, der := range cert.Certificate {
		if chain[i], err = x509.ParseCertificate(der); err != nil {
			return nil, nil, fmt.Errorf("read certificate: %s: %w", c.Certificate, err)
		}
	}
	if isUnknownAuthority(verify(chain, roots)) {
		return nil, nil, fmt.Errorf("the certificate %s is not signed by the CA in %s: other nodes would reject it", c.Certificate, c.Authority)
	}
	return &cert, roots, nil
}

// verify verifies a leaf certificate followed by its intermediates.
func verify(chain []*x509.Certificate, roots *x509.CertPool) error {
	between := x509.NewCertPool()
	for _, c := range chain[1:] {
		between.AddCert(c)
	}
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, Intermediates: between, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}})
	return err
}

func isUnknownAuthority(err error) bool {
	var unknown x509.UnknownAuthorityError
	return errors.As(err, &unknown)
}

// badCertificateMessage is the error seen when the peer rejects our certificate. crypto/tls has no
// type for it.
const badCertificateMessage = "remote error: tls: bad certificate"

// explain adds operator guidance to a handshake error.
func (t *TCP) explain(err error) error {
	if t.certs == nil || err == nil || !strings.Contains(err.Error(), badCertificateMessage) {
		return err
	}
	return fmt.Errorf("the peer rejected this node's certificate, %s: it has expired or is not signed by the peer's --cluster-ca (%w)",
		t.certs.files.Certificate, err)
}

func (l *certLoader) reload() (*tls.Certificate, *x509.CertPool) {
	cert, roots, err := l.files.read()
	l.mu.Lock()
	defer l.mu.Unlock()
	if err != nil {
		l.warn(err)
		return l.cert, l.roots
	}
	l.cert, l.roots = cert, roots
	return cert, roots
}

func (l *certLoader) expiry() time.Time {
	cert, _ := l.reload()
	return cert.Leaf.NotAfter
}

// config returns the configuration for one client or server handshake. TCP.checkCertificate checks node names
// instead of host names, since addresses can change.
func (l *certLoader) config() *tls.Config {
	cert, roots := l.reload()
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		Certificates:       []tls.Certificate{*cert},
		ClientAuth:         tls.RequireAnyClientCert,
		InsecureSkipVerify: true, // VerifyConnection verifies on both sides
		VerifyConnection: func(s tls.ConnectionState) error {
			if len(s.PeerCertificates) == 0 {
				return errors.New("the peer has no certificate")
			}
			err := verify(s.PeerCertificates, roots)
			if isUnknownAuthority(err) {
				return fmt.Errorf("the peer's certificate for %s is not signed by the CA in --cluster-ca, %s",
					namedIn(s.PeerCertificates[0]), l.files.Authority)
			}
			return err
		},
	}
}

// certMatchesNode reports whether a certificate is for the node of this name.
func certMatchesNode(c *x509.Certificate, cluster, name string) bool {
	for _, u := range c.URIs {
		if u.Scheme == "scrip" && u.Host == cluster && u.Path == "/"+name {
			return true
		}
	}
	return false
}

// namedIn returns a certificate's claimed, unverified identity.
func namedIn(c *x509.Certificate) string {
	for _, u := range c.URIs {
		if u.Scheme == "scrip" {
			return u.String()
		}
	}
	return strconv.Quote(c.Subject.CommonName)
}

// clusterOf is the cluster that a certificate is for, or empty.
func clusterOf(c *x509.Certificate) string {
	for _, u := range c.URIs {
		if u.Scheme == "scrip" {
			return u.Host
		}
	}
	return ""
}
