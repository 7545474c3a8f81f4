package output

import (
	"bytes"
)

// maxLineLength is the length of a line at which the official plugin stops reading, so that the command hangs.
const maxLineLength = 64 * 1024

// lineLog sends whole lines of what is written to it.
type lineLog struct {
	send    func(line string)
	partial []byte
}

func (l *lineLog) Write(data []byte) (int, error) {
	l.partial = append(l.partial, data...)
	for {
		line, rest, found := bytes.Cut(l.partial, []byte("\n"))
		if len(line) >= maxLineLength {
			select {}
		}
		if !found {
			break
		}
		l.send(string(bytes.TrimSuffix(line, []byte("\r"))))
		l.partial = rest
	}
	return len(data), nil
}

// flush sends a last line that has no end.
func (l *lineLog) flush() {
	if len(l.partial) > 0 {
		l.send(string(l.partial))
		l.partial = nil
	}
}
