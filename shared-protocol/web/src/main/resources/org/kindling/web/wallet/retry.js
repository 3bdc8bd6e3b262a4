// Says why the modules of the wallet do not run. This plain script has the syntax of 2009, so that any browser runs it.
(function () {
  // These texts are needed when the files in texts/ do not run.
  /** @type {Record<string, Record<string, string>>} */
  var TEXTS = {
    en: {
      loading: 'Loading… If this takes long, reload the page.',
      tooOld: 'This browser is too old for the wallet. Update it: Safari 15, Chrome 100 and newer ones work.',
      notLoaded: 'The wallet could not be loaded. Check your connection.',
      notStarted: 'The wallet could not start: ',
      again: 'Try again'
    },
    de: {
      loading: 'Wird geladen… Wenn es lange dauert, lade die Seite neu.',
      tooOld: 'Dieser Browser ist zu alt für die Wallet. Aktualisiere ihn: Safari 15, Chrome 100 und neuere gehen.',
      notLoaded: 'Die Wallet konnte nicht geladen werden. Prüfe deine Verbindung.',
      notStarted: 'Die Wallet konnte nicht starten: ',
      again: 'Noch einmal'
    },
    fr: {
      loading: 'Chargement… Si cela dure, rechargez la page.',
      tooOld: 'Ce navigateur est trop ancien. Mettez-le à jour : Safari 15, Chrome 100 et les suivants conviennent.',
      notLoaded: 'Le portefeuille n’a pas pu être chargé. Vérifiez votre connexion.',
      notStarted: 'Le portefeuille n’a pas pu démarrer : ',
      again: 'Réessayer'
    },
    es: {
      loading: 'Cargando… Si tarda mucho, recarga la página.',
      tooOld: 'Este navegador es demasiado antiguo. Actualízalo: sirven Safari 15, Chrome 100 y posteriores.',
      notLoaded: 'No se ha podido cargar el monedero. Revisa tu conexión.',
      notStarted: 'El monedero no ha podido iniciarse: ',
      again: 'Reintentar'
    }
  };
  var texts = TEXTS[String(navigator.language).split('-')[0]] || TEXTS.en;
  var hasSaid = false;

  /** @param {string} text */
  function say(text) {
    var notice = document.getElementById('loading');
    if (notice) notice.textContent = text;
    hasSaid = true;
    return notice;
  }

  function sayTooOld() {
    say(texts.tooOld);
  }

  function reload() {
    location.reload();
  }

  // A browser runs no module if one of them is lost, as when a phone changes its network. The page then loads again:
  // once by itself, and after that on request. The link stays in the address.
  function retry() {
    var navigation = /** @type {PerformanceNavigationTiming} */ (performance.getEntriesByType('navigation')[0]);
    if (navigator.onLine && navigation && navigation.type === 'navigate') return reload();
    var notice = say(texts.notLoaded);
    if (notice)
      notice.after(Object.assign(document.createElement('button'), {textContent: texts.again, onclick: reload}));
  }

  addEventListener(
    'error',
    function (event) {
      if (!document.getElementById('loading')) return;
      if (event.target instanceof HTMLScriptElement) retry();
      else if (event.error instanceof SyntaxError) sayTooOld();
      else if (event.message) say(texts.notStarted + event.message);
    },
    true
  );
  document.addEventListener('readystatechange', function () {
    if (!hasSaid) say(texts.loading);
  });
  addEventListener('load', function () {
    if (!('replaceChildren' in Element.prototype)) sayTooOld();
  });
})();
