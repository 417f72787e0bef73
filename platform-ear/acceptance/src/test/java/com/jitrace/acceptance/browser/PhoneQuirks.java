package com.jitrace.acceptance.browser;

/** Scripts that give Chromium the limits of other browsers. */
final class PhoneQuirks {
    /** Drops downloads, has no passkeys, and a bar code detector that finds nothing. */
    static final String WECHAT = """
            Object.defineProperty(navigator, 'userAgent', {value: 'Mozilla/5.0 (Linux; Android 13; wv) Mobile Safari/537.36 MicroMessenger/8.0.49'});
            HTMLAnchorElement.prototype.click = window.print = () => {};
            delete window.PublicKeyCredential;
            delete window.PushManager;
            window.BarcodeDetector = class {
              static getSupportedFormats = async () => ['qr_code', 'data_matrix'];
              detect = async () => [];
            };""";

    static final String SAFARI_15 = """
            Object.defineProperty(navigator, 'userAgent', {value: 'Mozilla/5.0 (iPhone; CPU iPhone OS 15_0 like Mac OS X) Version/15.0 Safari/604.1'});
            delete AbortSignal.timeout;
            delete String.prototype.at;
            delete Array.prototype.at;
            delete Crypto.prototype.randomUUID;
            delete Navigator.prototype.locks;
            delete Navigator.prototype.storage;
            delete window.PublicKeyCredential?.getClientCapabilities;
            for (const name of ['PushManager', 'Notification', 'BarcodeDetector', 'structuredClone']) delete window[name];""";

    /** Runs the service worker's script with a message and a tap on it; gives the title shown and the address opened. */
    static final String SHOW_AND_TAP = """
            ([script, message]) => {
              const on = {}, seen = [], waitUntil = () => {};
              const showNotification = (title, {data}) => {
                seen.push(title);
                on.notificationclick({notification: {data, close() {}}, waitUntil});
              };
              new Function('addEventListener', 'registration', 'clients', 'importScripts', script)(
                (name, listener) => on[name] = listener, {showNotification}, {openWindow: link => seen.push(link)}, () => {});
              on.push({data: {json: () => message}, waitUntil});
              return seen;
            }""";

    /** Runs the worker's script for renewals, in a browser that has moved its subscription to this endpoint. */
    static final String RENEW_PUSH = """
            async endpoint => {
              const on = {}, {keys} = (await PushManager.prototype.getSubscription()).toJSON();
              const pushManager = {getSubscription: async () => null, subscribe: async () => ({toJSON: () => ({endpoint, keys})})};
              ((addEventListener, registration) => {SCRIPT})((name, listener) => on[name] = listener, {pushManager});
              await on.pushsubscriptionchange({waitUntil: work => work});
            }""";

    private PhoneQuirks() {}

    /** Subscribes at the test's server in place of the browser maker's, with the keys of the example in RFC 8291. */
    static String pushingTo(String endpoint) {
        return """
                if (window.PushManager) {
                  Notification.requestPermission = async () => 'granted';
                  const keys = {auth: 'BTBZMqHH6r4Tts7J_aSIgg',
                    p256dh: 'BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4'};
                  PushManager.prototype.subscribe = PushManager.prototype.getSubscription = async () => ({toJSON: () => ({endpoint: '%s', keys})});
                }""".formatted(endpoint);
    }
}
