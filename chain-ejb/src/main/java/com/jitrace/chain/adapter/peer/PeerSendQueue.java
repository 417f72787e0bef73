package com.jitrace.chain.adapter.peer;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Sends messages to one peer: a bounded queue, and a thread that writes it to a socket. Messages are lost if the queue is full or the peer is not
 * reachable; the node expects that.
 */
final class PeerSendQueue implements Runnable, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PeerSendQueue.class.getName());
    private static final long QUEUE_BYTES_MAX = 2L * PeerMessageCodec.MESSAGE_BYTES_MAX;
    private static final long RETRY_MILLIS = 200;

    /** Opens a connection and introduces this node. */
    @FunctionalInterface
    interface Dialler {
        Socket dial() throws IOException;
    }

    private final String peer;
    private final Dialler dialler;
    private final Thread thread;
    private final Deque<byte[]> queue = new ArrayDeque<>();
    private long bytes;
    private Optional<Socket> socket = Optional.empty();
    private boolean closed;
    private boolean reachable = true;

    PeerSendQueue(String peer, Dialler dialler) {
        this.peer = peer;
        this.dialler = dialler;
        this.thread = new Thread(this, "jitrace-peer-" + peer);
        thread.setDaemon(true);
        thread.start();
    }

    /** @param frame a message with its length; it is not copied */
    synchronized void send(byte[] frame) {
        while (bytes + frame.length > QUEUE_BYTES_MAX && !queue.isEmpty()) {
            bytes -= queue.removeFirst().length;
        }
        queue.addLast(frame);
        bytes += frame.length;
        notifyAll();
    }

    @Override
    public void run() {
        try {
            while (true) {
                byte[] next = take();
                if (next.length == 0) {
                    return;
                }
                write(next);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The next message; an empty array when the lane is closed. */
    private synchronized byte[] take() throws InterruptedException {
        while (queue.isEmpty() && !closed) {
            wait();
        }
        if (closed) {
            return new byte[0];
        }
        byte[] next = queue.removeFirst();
        bytes -= next.length;
        return next;
    }

    private void write(byte[] frame) throws InterruptedException {
        try {
            OutputStream out = connection().getOutputStream();
            out.write(frame);
            out.flush();
            say(true, "");
        } catch (IOException e) {
            say(false, String.valueOf(e.getMessage()));
            hangUp();
            synchronized (this) {
                if (!closed) {
                    wait(RETRY_MILLIS);
                }
            }
        }
    }

    private void say(boolean now, String why) {
        if (now != reachable) {
            reachable = now;
            LOG.log(Level.INFO, now ? "{0} can be reached" : "{0} cannot be reached: {1}", peer, why);
        }
    }

    /** Connects without holding the lock, so that {@link #send} never waits for an unreachable peer. */
    private Socket connection() throws IOException {
        synchronized (this) {
            if (socket.isPresent()) {
                return socket.get();
            }
        }
        Socket dialled = dialler.dial();
        synchronized (this) {
            if (closed) {
                dialled.close();
                throw new IOException("closed");
            }
            socket = Optional.of(dialled);
        }
        return dialled;
    }

    private synchronized void hangUp() {
        socket.ifPresent(s -> {
            try {
                s.close();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "hanging up on " + peer, e);
            }
        });
        socket = Optional.empty();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        hangUp();
    }
}
