import { computed, signal, effect } from "@preact/signals";
import type { KernelListener } from "../../host/kernel.ts";
import { until } from "../model/until.ts";
import { whenIdle } from "../ui/hooks.ts";
import { homeUrl } from "../address.ts";
import { showInCorner } from "../ui/corner-notice.ts";

/** The number of cells and checks that are running. */
const busyCount = signal(0);

/** While this is true, background work waits so as not to compete for the CPU. */
const isComputing = computed(() => busyCount.value > 0);

/** Resolves when no cell or check is running. */
export async function whenNotComputing(): Promise<void> {
  await until(isComputing, (isBusy) => !isBusy);
}

/** Runs a check, counting it as foreground work. */
export async function computing<T>(check: () => Promise<T>): Promise<T> {
  busyCount.value += 1;
  try {
    return await check();
  } finally {
    busyCount.value -= 1;
  }
}

/** If no cell has run within this time, assume that the learner is reading and start the background downloads. */
const readingMs = 5_000;
/** The longest time that a slow cell may delay the background downloads. */
const maxDelayMs = 10_000;
/** The time allowed for rendering a result. */
const drawingMs = 500;

const { promise, resolve } = Promise.withResolvers<void>();

/** Resolves once the first cell has shown its result, or after a timeout. Background downloads wait for it. */
export const firstResult: Promise<void> = promise;

let timer: ReturnType<typeof setTimeout>;
function resolveAfter(ms: number): void {
  clearTimeout(timer);
  timer = setTimeout(() => whenIdle(resolve), ms);
}
resolveAfter(maxDelayMs);

/** Wraps a kernel listener to count the kernel as foreground work while it is busy, and to resolve `firstResult`. */
export function watchKernel(listener: KernelListener): KernelListener {
  let [isBusy, hasBegun] = [false, false];
  return (notification) => {
    if (notification.kind === "status") {
      if (isBusy !== (notification.status === "busy")) busyCount.value += isBusy ? -1 : 1;
      isBusy = notification.status === "busy";
      if (isBusy) resolveAfter(maxDelayMs);
      if (notification.status === "idle") resolveAfter(hasBegun ? drawingMs : readingMs);
      hasBegun ||= isBusy;
    }
    listener(notification);
  };
}

/**
 * Registers the service worker, so that the site works offline from the next visit on. A new version of the course
 * waits until the learner accepts it. Service workers are unavailable over plain HTTP.
 */
export function registerServiceWorker(): void {
  if (!("serviceWorker" in navigator)) return;
  const { serviceWorker } = navigator;
  const hadVersion = serviceWorker.controller !== null;
  const register = async (): Promise<void> => {
    // On the first visit, leave the bandwidth to the first cell. On later visits, all files are cached.
    if (!hadVersion) await firstResult.then(whenNotComputing);
    const url = `${homeUrl}service-worker.js`;
    const registration = await serviceWorker.register(url, { scope: homeUrl }).catch(() => null);
    if (!registration) return;
    pauseCachingWhileBusy(registration);
    const offer = (): void => {
      if (hadVersion && registration.waiting) offerUpdate(registration.waiting);
    };
    // The browser may already be installing an update.
    const follow = (): void => {
      const { installing } = registration;
      const onInstallEnd = (): void => {
        if (!hadVersion) reportOfflineCopy(installing?.state !== "redundant");
        else if (installing?.state === "redundant") reportFailedUpdate(registration);
        else offer();
      };
      installing?.addEventListener("statechange", onInstallEnd, { once: true });
    };
    offer();
    follow();
    registration.addEventListener("updatefound", follow);
  };
  void register();
}

/** How often to repeat a request to pause precaching. Such requests expire quickly, in case the tab has been closed. */
const repeatMs = 1_000;

/** Asks the service worker to pause its precaching while a cell or check is running. */
function pauseCachingWhileBusy(registration: ServiceWorkerRegistration): void {
  effect(() => {
    if (!isComputing.value) return;
    const requestPause = (): void => registration.installing?.postMessage("wait");
    requestPause();
    const timer = setInterval(requestPause, repeatMs);
    return () => clearInterval(timer);
  });
}

/** How long the notice that the offline copy is ready stays. */
const readyNoticeMs = 10_000;

function reportOfflineCopy(isReady: boolean): void {
  const text = isReady
    ? "The course is now stored in this browser, and works offline."
    : "The course could not be stored for offline use. Your next visit tries again.";
  showInCorner("lab:offline", text, { Close: (close) => close() });
  setTimeout(() => document.getElementById("lab:offline")?.remove(), readyNoticeMs);
}

function offerUpdate(next: ServiceWorker): void {
  showInCorner("lab:update", "A new version of the course is available. Updating keeps your work.", {
    Update: () => {
      navigator.serviceWorker.addEventListener("controllerchange", () => location.reload(), { once: true });
      next.postMessage("take over");
    },
    Later: (close) => close(),
  });
}

/** The update may fail on every visit, for example if the host rewrites scripts, so offer a way out of the stored version. */
function reportFailedUpdate(registration: ServiceWorkerRegistration): void {
  const text =
    "A new version of the course could not be stored for offline use. Opening it online keeps your work.";
  showInCorner("lab:failed-update", text, {
    "Open it online": async () => {
      if (!navigator.onLine) return "You are offline. Try again when you are connected.";
      await registration.unregister();
      location.reload();
      return undefined;
    },
    Later: (close) => close(),
  });
}
