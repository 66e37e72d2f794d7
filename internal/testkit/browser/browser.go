package browser

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"
)

// Find returns the browser of this machine, or nothing.
func Find() string {
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	return ""
}

// Page is one page in a browser of its own.
type Page struct {
	command *exec.Cmd
	home    string
	in      *os.File
	out     *bufio.Reader
	session string
	last    int
	width   int
	height  int
	// Complaints is what the page has said that is wrong: errors, and what its policy refused.
	Complaints []string
}

// patience is how long the browser may take for one answer on a busy machine.
const patience = time.Minute

// Open starts the browser with an empty page.
func Open(program string) (*Page, error) {
	home, err := os.MkdirTemp("", "browser")
	if err != nil {
		return nil, err
	}
	p := &Page{home: home}
	if err := p.start(program); err != nil {
		os.RemoveAll(home)
		return nil, err
	}
	if err := p.attach(); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// start runs the browser, which reads commands from its third file and answers on its fourth.
func (p *Page) start(program string) error {
	theirIn, in, err := os.Pipe()
	if err != nil {
		return err
	}
	out, theirOut, err := os.Pipe()
	if err != nil {
		return err
	}
	p.command = exec.Command(program, "--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run",
		"--hide-scrollbars", "--remote-debugging-pipe", "--user-data-dir="+p.home, "about:blank")
	p.command.ExtraFiles = []*os.File{theirIn, theirOut}
	p.in, p.out = in, bufio.NewReader(out)
	err = p.command.Start()
	theirIn.Close()
	theirOut.Close()
	return err
}

func (p *Page) attach() error {
	var made struct{ TargetID string }
	if err := p.Do("Target.createTarget", object{"url": "about:blank"}, &made); err != nil {
		return err
	}
	var attached struct{ SessionID string }
	if err := p.Do("Target.attachToTarget", object{"targetId": made.TargetID, "flatten": true}, &attached); err != nil {
		return err
	}
	p.session = attached.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log"} {
		if err := p.Do(domain+".enable", nil, nil); err != nil {
			return err
		}
	}
	return nil
}

// Close ends the browser.
func (p *Page) Close() {
	p.in.Close()
	p.command.Process.Kill()
	p.command.Wait()
	os.RemoveAll(p.home)
}

type object map[string]any

// message is what the browser says: an answer, or something that has happened.
type message struct {
	ID     int             `json:"id"`
	Method string          `json:"method"`
	Params json.RawMessage `json:"params"`
	Result json.RawMessage `json:"result"`
	Error  *struct{ Message string }
}

// Do sends a command and waits for its answer.
func (p *Page) Do(method string, params, result any) error {
	p.last++
	command := object{"id": p.last, "method": method}
	if params != nil {
		command["params"] = params
	}
	if p.session != "" {
		command["sessionId"] = p.session
	}
	b, err := json.Marshal(command)
	if err != nil {
		return err
	}
	if _, err := p.in.Write(append(b, 0)); err != nil {
		return fmt.Errorf("browser: %s: %w", method, err)
	}
	answer, err := p.until(func(m *message) bool { return m.ID == p.last })
	switch {
	case err != nil:
		return fmt.Errorf("browser: %s: %w", method, err)
	case answer.Error != nil:
		return fmt.Errorf("browser: %s: %s", method, answer.Error.Message)
	case result != nil:
		return json.Unmarshal(answer.Result, result)
	}
	return nil
}

// until reads what the browser says up to what one waits for. A browser that says nothing is ended,
// which ends the waiting.
func (p *Page) until(is func(*message) bool) (*message, error) {
	late := time.AfterFunc(patience, func() { p.command.Process.Kill() })
	defer late.Stop()
	for {
		b, err := p.out.ReadBytes(0)
		if err != nil {
			return nil, errors.New("the browser is gone, or has said nothing for " + patience.String())
		}
		var m message
		if err := json.Unmarshal(b[:len(b)-1], &m); err != nil {
			return nil, err
		}
		p.listen(&m)
		if is(&m) {
			return &m, nil
		}
	}
}

func (p *Page) listen(m *message) {
	switch m.Method {
	case "Runtime.exceptionThrown", "Log.entryAdded":
		p.Complaints = append(p.Complaints, string(m.Params))
	case "Runtime.consoleAPICalled":
		if strings.Contains(string(m.Params), `"type":"error"`) {
			p.Complaints = append(p.Complaints, string(m.Params))
		}
	}
}

// Go opens an address and waits until the page is there.
func (p *Page) Go(url string) error { return p.load("Page.navigate", object{"url": url}) }

// Reload loads the page again, and waits until it is there.
func (p *Page) Reload() error { return p.load("Page.reload", nil) }

func (p *Page) load(method string, params any) error {
	if err := p.Do(method, params, nil); err != nil {
		return err
	}
	_, err := p.until(func(m *message) bool { return m.Method == "Page.loadEventFired" })
	return err
}

// Download evaluates an expression that starts a download into a folder, and waits until the file is there.
func (p *Page) Download(expression, dir string) error {
	if err := p.Do("Page.setDownloadBehavior", object{"behavior": "allow", "downloadPath": dir}, nil); err != nil {
		return err
	}
	if err := p.Do("Runtime.evaluate", object{"expression": "setTimeout(() => " + expression + ")", "userGesture": true}, nil); err != nil {
		return err
	}
	complaints, done := len(p.Complaints), struct{ State string }{}
	_, err := p.until(func(m *message) bool {
		ended := m.Method == "Page.downloadProgress" && json.Unmarshal(m.Params, &done) == nil && done.State != "inProgress"
		return ended || len(p.Complaints) > complaints
	})
	if err == nil && done.State != "completed" {
		return fmt.Errorf("browser: the download did not complete: %q", p.Complaints[complaints:])
	}
	return err
}

// Ask evaluates an expression in the page.
func (p *Page) Ask(expression string, answer any) error {
	var got struct {
		Result           struct{ Value json.RawMessage }
		ExceptionDetails json.RawMessage
	}
	if err := p.Do("Runtime.evaluate", object{"expression": expression, "returnByValue": true, "awaitPromise": true}, &got); err != nil {
		return err
	}
	if got.ExceptionDetails != nil {
		return fmt.Errorf("browser: %s: %s", expression, got.ExceptionDetails)
	}
	if answer == nil {
		return nil
	}
	return json.Unmarshal(got.Result.Value, answer)
}

// Look says how large the window is, and which colours its user prefers: light or dark. The medium
// is screen, or print.
func (p *Page) Look(width, height int, colours, medium string) error {
	if err := p.resize(width, height); err != nil {
		return err
	}
	return p.Do("Emulation.setEmulatedMedia", object{"media": medium, "features": []object{{"name": "prefers-color-scheme", "value": colours}}}, nil)
}

func (p *Page) resize(width, height int) error {
	p.width, p.height = width, height
	return p.Do("Emulation.setDeviceMetricsOverride", object{"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600}, nil)
}

// Press sends a key to what has the focus.
func (p *Page) Press(key string) error {
	for _, kind := range []string{"keyDown", "keyUp"} {
		if err := p.Do("Input.dispatchKeyEvent", object{"type": kind, "key": key, "code": key}, nil); err != nil {
			return err
		}
	}
	return nil
}

// Picture returns the whole page as PNG. The window becomes as high as the page: what lies outside of
// it may not have been painted yet.
func (p *Page) Picture() ([]byte, error) {
	var height int
	if err := p.Ask("document.documentElement.scrollHeight", &height); err != nil {
		return nil, err
	}
	if err := p.resize(p.width, height); err != nil {
		return nil, err
	}
	if err := p.Ask(painted, nil); err != nil {
		return nil, err
	}
	var got struct{ Data []byte }
	err := p.Do("Page.captureScreenshot", nil, &got)
	return got.Data, err
}
