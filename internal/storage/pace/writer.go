package pace

import "io"

// Writer returns a writer that paces its caller.
func Writer(w io.Writer, pacer *Pacer) io.Writer { return pacedWriter{w, pacer} }

type pacedWriter struct {
	to    io.Writer
	pacer *Pacer
}

func (w pacedWriter) Write(b []byte) (int, error) {
	w.pacer.RestIfDue()

	return w.to.Write(b)
}
