// Part of the development page while its workshop is first built: see xtask/src/hook.rs. The page awaits this promise.

/** @returns {Promise<void>} */
async function workshopBuilt() {
  const state = () => fetch('workshop-state.txt').then((response) => response.text(), () => '');
  while ((await state()) === 'pending') await new Promise((resolve) => setTimeout(resolve, 1000));
  Reflect.deleteProperty(globalThis, 'pendingWorkshop');
}

Object.assign(globalThis, { pendingWorkshop: workshopBuilt() });
