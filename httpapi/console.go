package httpapi

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"html"
	"io/fs"
	"path"
	"strings"
	"sync"

	"github.com/klauspost/compress/gzip"
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// site is a single-page app from package web. Its URLs are relative, with the API one level up, so
// it works behind any prefix.
type site struct {
	path, index string
	framed      bool // the shop may embed it in a frame
}

var sites = [...]site{{path: "/console", index: "index.html"}, {path: "/till", index: "till.html"}, {path: "/my", index: "my.html", framed: true}}

// console serves the pages of package web.
type console struct {
	files     fs.FS
	languages map[string][]byte // keyed by index file

	mu    sync.Mutex
	cache map[string]*staticFile // guarded by mu; at most one entry per file
}

type staticFile struct {
	body, zipped []byte
}

// pageTypes maps extensions to content types, since the system's MIME table may lack them.
var pageTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".svg": "image/svg+xml",
	".webmanifest": "application/manifest+json", ".json": "application/json",
}

func (c *console) open(name string) (*staticFile, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.cache[name]; p != nil {
		return p, nil
	}
	body, err := fs.ReadFile(c.files, name)
	if err != nil {
		return nil, err
	}
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	if _, err = w.Write(body); err == nil {
		err = w.Close()
	}
	if err != nil {
		return nil, fmt.Errorf("compress %s: %w", name, err)
	}
	p := &staticFile{body, zipped.Bytes()}
	c.cache[name] = p
	return p, nil
}

// serveSite serves static files, falling back to the site's index page.
func (s *Server) serveSite(of *site) func(*exchange) error {
	return func(x *exchange) error {
		raw, _, _ := bytes.Cut(x.http.RequestURI(), []byte("?"))
		if at := bytes.Index(raw, []byte("://")); at >= 0 { // absolute-form request target
			raw = x.http.Request.URI().PathOriginal()
		}
		if string(raw) == of.path { // relative URLs need the trailing slash
			x.http.Response.Header.Set(fasthttp.HeaderLocation, of.path[1:]+"/")
			x.http.SetStatusCode(fasthttp.StatusPermanentRedirect)
			return nil
		}
		name := strings.TrimPrefix(string(x.http.Path()), of.path+"/")
		if path.Ext(name) == "" || path.Ext(name) == ".html" || !fs.ValidPath(name) {
			return s.serveIndex(x, of, bytes.Count(raw, []byte("/"))-2)
		}
		return s.serveFile(x, name)
	}
}

func (s *Server) serveFile(x *exchange, name string) error {
	p, err := s.console.open(name)
	if err != nil {
		return reject(wire.KeyNotFound, "File not found. If the server was just upgraded, reload the page")
	}
	h := &x.http.Response.Header
	h.SetContentType(pageTypes[path.Ext(name)])
	h.Set(fasthttp.HeaderXContentTypeOptions, "nosniff")
	if strings.HasPrefix(name, "assets/") { // content-hashed name
		h.Set(fasthttp.HeaderCacheControl, "public, max-age=31536000, immutable")
	}
	h.Set(fasthttp.HeaderVary, fasthttp.HeaderAcceptEncoding)
	if x.http.Request.Header.HasAcceptEncoding("gzip") {
		h.Set(fasthttp.HeaderContentEncoding, "gzip")
		x.http.Response.SetBodyRaw(p.zipped)
		return nil
	}
	x.http.Response.SetBodyRaw(p.body)
	return nil
}

// serveIndex serves the index page for a URL depth levels below the site root.
func (s *Server) serveIndex(x *exchange, of *site, depth int) error {
	p, err := s.console.open(of.index)
	if err != nil {
		return err
	}
	var random [16]byte
	rand.Read(random[:]) // never fails
	nonce := base64.RawStdEncoding.EncodeToString(random[:])
	base := "./" + strings.Repeat("../", max(depth, 0))
	body := bytes.Replace(p.body, []byte(`<base href="./"`), []byte(`<base href="`+base+`"`), 1)
	body = bytes.Replace(body, []byte(`name="csp-nonce" content=""`), []byte(`name="csp-nonce" content="`+nonce+`"`), 1)
	if p := s.provider.Load(); p != nil && !of.framed {
		body = bytes.Replace(body, []byte(`name="sign-in-provider" content=""`), []byte(`name="sign-in-provider" content="`+html.EscapeString(p.Name)+`"`), 1)
	}
	frames := "'none'"
	if of.framed {
		if s.engine.Access.SendsMail() {
			body = bytes.Replace(body, []byte(`name="sends-mail" content=""`), []byte(`name="sends-mail" content="yes"`), 1)
		}
		frames = strings.Join(append([]string{"'self'"}, s.engine.Access.PublicOrigins()...), " ")
	}
	if added := s.console.languages[of.index]; added != nil {
		body = bytes.Replace(body, []byte(languagesTag), added, 1)
	}
	h := &x.http.Response.Header
	h.SetContentType(pageTypes[".html"])
	// The page's script injects styles using the nonce. Nothing loads from other hosts, and only
	// the shop's origins may frame the customer portal.
	h.Set(fasthttp.HeaderContentSecurityPolicy, "default-src 'none'; script-src 'self'; style-src 'self' 'nonce-"+nonce+
		"'; img-src 'self' data:; connect-src 'self'; manifest-src 'self'; base-uri 'self'; form-action 'self'; frame-ancestors "+frames)
	h.Set(fasthttp.HeaderXContentTypeOptions, "nosniff")
	h.Set(fasthttp.HeaderReferrerPolicy, "same-origin")
	x.http.Response.SetBodyRaw(body)
	return nil
}
