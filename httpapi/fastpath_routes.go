package httpapi

import (
	"bytes"
	"strings"

	"github.com/valyala/fasthttp"
)

// fastRouter finds the routes of the fast path. It leaves unusual spellings to the main router.
type fastRouter struct {
	posts map[string]*route // by path
	stale map[string]*route // POSTs, by path and query
	puts  map[string]*route // by the path before the ID
}

func newFastRouter() fastRouter {
	return fastRouter{posts: map[string]*route{}, stale: map[string]*route{}, puts: map[string]*route{}}
}

func (f fastRouter) add(r *route) {
	if r.method == put {
		f.puts[strings.TrimSuffix(r.path, "{"+r.idName+"}")] = r
		return
	}

	f.posts[r.path], f.posts[r.path+"/"] = r, r

	// The route carries the parameter, because a rescheduled request no longer has its URI.
	if r.fastStale {
		variant := *r
		variant.staleQuery = true
		f.stale[r.path+"?consistency=stale"] = &variant
	}
}

// find returns a request's route or nil, and the escaped ID in its path, which aliases h.
func (f fastRouter) find(h *fasthttp.RequestHeader) (r *route, id []byte) {
	uri := h.RequestURI()
	if h.IsPost() {
		if r = f.posts[string(uri)]; r != nil {
			return r, nil
		}

		return f.stale[string(uri)], nil
	}

	start := bytes.LastIndexByte(uri, '/') + 1
	id = uri[start:]
	if !h.IsPut() || len(id) == 0 || bytes.ContainsFunc(id, needsURIParser) {
		return nil, nil
	}

	return f.puts[string(uri[:start])], id
}

func needsURIParser(r rune) bool { return r <= ' ' || r > '~' || r == '?' || r == '#' }
