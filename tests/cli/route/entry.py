# entry.py FOLDER NODE: an ingress that answers every request with the node's name, and the HTTP status in FOLDER/NODE.http.
import http.server
import pathlib
import ssl
import sys

folder, node = pathlib.Path(sys.argv[1]), sys.argv[2]
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(folder / "tls.pem")


class Entry(http.server.BaseHTTPRequestHandler):
    def setup(self):
        self.request = tls.wrap_socket(self.request, server_side=True)
        super().setup()

    def do_GET(self):
        self.send_response(int((folder / f"{node}.http").read_text()))
        self.send_header("Content-Length", len(node))
        self.end_headers()
        self.wfile.write(node.encode())


class Server(http.server.ThreadingHTTPServer):
    # The usual one looks its own name up, and there is no name server.
    def server_bind(self):
        self.socket.bind(self.server_address)


Server(("", 443), Entry).serve_forever()
