package apidocs

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"path"
	"sync"

	"github.com/klauspost/compress/gzip"
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/docs"
)

//go:embed static
var static embed.FS

// policy allows inline styles because Scalar injects its style sheets at run time.
const policy = "default-src 'none'; script-src 'self'; style-src 'unsafe-inline'; img-src 'self' data: blob:; " +
	"connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

const (
	typeHTML   = "text/html; charset=utf-8"
	typeScript = "text/javascript; charset=utf-8"
)

// A Handler responds to a GET or HEAD request. It is safe for concurrent use.
type Handler func(*fasthttp.RequestCtx) error

// Handlers returns the handler for each path. Files are loaded on their first request.
func Handlers() map[string]Handler {
	return map[string]Handler{
		"/":                    serve(typeHTML, embedded("index.html")),
		"/docs":                redirectSlash(serve(typeHTML, embedded("docs.html"))),
		"/docs/start.js":       serve(typeScript, embedded("start.js")),
		"/docs/scalar.js":      serve(typeScript, embedded("scalar.js.gz")),
		"/docs/scalar.LICENSE": serve("text/plain; charset=utf-8", embedded("scalar.LICENSE")),
		"/docs/scalar.NOTICES": serve("text/plain; charset=utf-8", embedded("scalar.NOTICES")),
		"/openapi.yaml":        serve("application/yaml", func() (file, error) { return compress([]byte(docs.OpenAPI())) }),
	}
}

// file holds both encodings of a response body.
type file struct {
	plain, gzipped []byte
	etag           string
}

func newFile(plain, gzipped []byte) file {
	return file{plain, gzipped, fmt.Sprintf(`W/"%x"`, sha256.Sum256(gzipped))}
}

// compress avoids the gzip helpers of fasthttp, which start goroutines that never exit.
func compress(plain []byte) (file, error) {
	var gzipped bytes.Buffer
	w := gzip.NewWriter(&gzipped)
	if _, err := w.Write(plain); err != nil {
		return file{}, err
	}
	if err := w.Close(); err != nil {
		return file{}, err
	}
	return newFile(plain, gzipped.Bytes()), nil
}

func embedded(name string) func() (file, error) {
	return func() (file, error) {
		data, err := static.ReadFile("static/" + name)
		if err != nil {
			return file{}, err
		}
		if path.Ext(name) != ".gz" {
			return compress(data)
		}
		plain, err := fasthttp.AppendGunzipBytes(nil, data)
		if err != nil {
			return file{}, fmt.Errorf("decompress %s: %w", name, err)
		}
		return newFile(plain, data), nil
	}
}

func serve(contentType string, load func() (file, error)) Handler {
	load = sync.OnceValues(load)
	return func(ctx *fasthttp.RequestCtx) error {
		f, err := load()
		if err != nil {
			return err
		}
		h := &ctx.Response.Header
		h.SetContentType(contentType)
		h.Set(fasthttp.HeaderContentSecurityPolicy, policy)
		h.Set(fasthttp.HeaderXContentTypeOptions, "nosniff")
		h.Set(fasthttp.HeaderReferrerPolicy, "same-origin")
		h.Set(fasthttp.HeaderCacheControl, "no-cache") // an upgrade changes the content, but not the URL
		h.Set(fasthttp.HeaderETag, f.etag)
		h.Set(fasthttp.HeaderVary, fasthttp.HeaderAcceptEncoding)
		switch {
		case string(ctx.Request.Header.Peek(fasthttp.HeaderIfNoneMatch)) == f.etag:
			ctx.SetStatusCode(fasthttp.StatusNotModified)
		case ctx.Request.Header.HasAcceptEncoding("gzip"):
			h.Set(fasthttp.HeaderContentEncoding, "gzip")
			ctx.Response.SetBodyRaw(f.gzipped)
		default:
			ctx.Response.SetBodyRaw(f.plain)
		}
		return nil
	}
}

// redirectSlash redirects /docs/ to /docs. The router treats them as one path, but browsers
// resolve relative links differently.
func redirectSlash(next Handler) Handler {
	return func(ctx *fasthttp.RequestCtx) error {
		sent, _, _ := bytes.Cut(ctx.RequestURI(), []byte("?"))
		if !bytes.HasSuffix(sent, []byte("/")) {
			return next(ctx)
		}
		ctx.Response.Header.Set(fasthttp.HeaderLocation, "../docs")
		ctx.SetStatusCode(fasthttp.StatusPermanentRedirect)
		return nil
	}
}
